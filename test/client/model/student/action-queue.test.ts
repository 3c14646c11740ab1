import { expect, test, vi } from 'vitest'
import type { RequestResult } from '#client/room/requests.ts'
import { createActionQueue } from '#client/model/student/action-queue.ts'

function setUp({ isLive = true, result = { ok: true } as RequestResult } = {}) {
  const act = vi.fn(async () => result)
  const warnings: string[] = []
  const queue = createActionQueue({ isLive: () => isLive, act, warn: text => void warnings.push(text) })
  const vote = (message: number, onRejected?: () => void): void =>
    queue.perform(`vote ${message}`, { kind: 'grant-vote', message }, onRejected)
  return { act, warnings, queue, vote, queued: () => [...queue.queued.value] }
}

test('keeps an action after the server has acknowledged it, until the node performs it', async () => {
  const { queue, vote, queued } = setUp()
  vote(4)
  await vi.waitFor(() => expect(queue.sending.value.size).toBe(0))
  queue.handleOutcome({ kind: 'grant-vote', message: 3 })
  expect(queued()).toEqual(['vote 4'])
  queue.handleOutcome({ kind: 'grant-vote', message: 4 })
  expect(queued()).toEqual([])
})

test('drops the actions before one that the node has performed', () => {
  const { queue, vote, queued } = setUp()
  for (const message of [3, 4, 5]) vote(message)
  queue.handleOutcome({ kind: 'grant-vote', message: 4 })
  expect(queued()).toEqual(['vote 5'])
})

test('attributes a refusal by the node to the oldest action', () => {
  const { queue, vote, queued } = setUp()
  const rejected: number[] = []
  for (const message of [3, 4]) vote(message, () => rejected.push(message))
  queue.handleOutcome('refused')
  expect([rejected, queued()]).toEqual([[3], ['vote 4']])
})

test("adopts a paused node's queue, followed by the presses that the server does not have yet", async () => {
  const { queue, vote } = setUp()
  vote(3)
  await Promise.resolve()
  for (const message of [4, 5]) vote(message)
  queue.handleOutcome({ waiting: [{ kind: 'grant-vote', message: 4 }] })
  expect(queue.queuedActions().map(({ message }) => message)).toEqual([4, 5])
})

test('distinguishes the same action for different clients', () => {
  const { queue, queued } = setUp()
  for (const request of [1, 2]) queue.perform(`serve ${request}`, { kind: 'serve', request })
  queue.handleOutcome({ kind: 'serve', request: 2 })
  expect(queued()).toEqual([])
})

test("shows the server's refusal, and forgets the action", async () => {
  const { vote, queued, warnings } = setUp({ result: { ok: false, reason: 'That message is gone.' } })
  vote(4)
  await vi.waitFor(() => expect(warnings).toEqual(['That message is gone.']))
  expect(queued()).toEqual([])
})

test('warns and sends nothing when offline', () => {
  const { act, vote, queued, warnings } = setUp({ isLive: false })
  vote(4)
  expect([act.mock.calls, queued(), warnings]).toEqual([[], [], ['You are not connected.']])
})
