import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import { UNWRITTEN } from '#shared/missions/quorum-store/state.ts'
import type { Action, Operation, Self, VersionedValue } from '#shared/missions/quorum-store/state.ts'

const mission = missions['quorum-store']!
const read: Operation = { kind: 'read', key: 'x', readQuorum: 3, writeQuorum: 3 }
const write: Operation = { ...read, kind: 'write', value: '101' }
const newer: VersionedValue = { value: '7', version: [1, 'C1'] }

const reply: Action = { kind: 'reply-value', request: 1 }
const writeBack: Action = { kind: 'write-back', request: 1, durable: true }
const store: Action = { kind: 'store', request: 1, durable: true }

/** Judges a move of a coordinator that has its own response and those of `responses`, after the `earlier` moves. */
function judge(operation: Operation, responses: object, action: Action | 'nothing', ...earlier: Action[]) {
  const { self } = runScript(mission, createScriptedNode(mission), [
    { request: operation },
    { set: ({ memory }: Self) => Object.assign(memory.coordinations[1]!.responses, responses) },
    ...earlier.map(act => ({ act })),
  ])
  return mission.protocol.judge(self, { on: 'request', request: self.requests[0]! }, action)
}

const oneShort = { B: UNWRITTEN }
const agreeing = { B: UNWRITTEN, C: UNWRITTEN }

describe('judge', () => {
  test('finds no mistake in returning a value on which a quorum agrees', () => {
    expect(judge(read, agreeing, reply)).toBeNull()
  })

  test.each([
    ['earlyRead', read, oneShort, reply, { count: 2, readQuorum: 3 }],
    ['earlyVersion', write, oneShort, store, { count: 2, readQuorum: 3 }],
    ['noWriteBack', read, { ...oneShort, C: newer }, reply, { count: 1, isWritingBack: false }],
    ['clockVersion', write, agreeing, { ...store, kind: 'store-with-timestamp' }, { key: 'x' }],
    ['notPersisted', write, agreeing, { ...store, durable: false }, {}],
    ['noOverlap', read, {}, { kind: 'set-quorum-sizes', readQuorum: 2, writeQuorum: 3 }, { replicas: 5 }],
  ] as const)('finds the unsafe mistake %s', (code, operation, responses, action, values) => {
    expect(judge(operation, responses, action)).toMatchObject({ code, severity: 'unsafe', values })
  })

  test('counts the replicas that reported a value towards its write-back', () => {
    expect(judge(read, { B: newer, C: newer }, reply, writeBack)).toBeNull()
  })

  test('counts acknowledgements, not responses, once a write is stored', () => {
    const mistake = judge(write, agreeing, { kind: 'reply-ok', request: 1 }, store)
    expect(mistake).toMatchObject({ code: 'earlyAck', severity: 'unsafe', values: { count: 1 } })
  })

  test.each([
    ['needlessWriteBack', writeBack],
    ['earlyFailure', { kind: 'reply-fail', request: 1 }],
    ['delay', 'nothing'],
  ] as const)('finds the wasteful mistake %s in a read that could be answered', (code, action) => {
    expect(judge(read, agreeing, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
