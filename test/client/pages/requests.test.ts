import { isValidElement, toChildArray } from 'preact'
import type { ComponentChildren, ComponentProps, VNode } from 'preact'
import { expect, test } from 'vitest'
import { describeMoment } from '#client/localized/reveal-words.ts'
import { ActionButtons } from '#client/pages/play/round/keys.tsx'
import { RequestsPanel } from '#client/pages/play/round/requests.tsx'
import { runToCompletion } from '#shared/recording/run-steps.ts'
import { debriefSteps } from '#shared/reveal/reveal.ts'
import { scenarios } from '#shared/missions/index.ts'
import { sit } from '../../shared/reveal/students.ts'

const within = (children: ComponentChildren): VNode<{ hot?: () => boolean }>[] =>
  toChildArray(children).flatMap(one => (isValidElement(one) ? [one, ...within(one.props.children)] : []))

test.each([true, false])("highlights a ticket's buttons unless it is early: %s", early => {
  const ticket = {
    request: { n: 1, atMs: 0, deadlineAtMs: 9 },
    waitReason: '',
    isActive: true,
    isEarly: early,
    buttons: [],
  }
  const given = {
    game: { student: { outcomes: { value: [] } } },
    controls: { view: {}, tickets: [ticket] },
    hasClients: true,
  }
  const keys = within(RequestsPanel(given as unknown as ComponentProps<typeof RequestsPanel>)).find(({ type }) =>
    Object.is(type, ActionButtons),
  )
  expect(keys?.props.hot?.()).toBe(!early)
})

test.each([
  ['L2', 'Your screen said'],
  ['L3', 'Your node’s last note'],
] as const)('the debrief describes a client timeout at %s with: %s', (level, expectedText) => {
  const mission = scenarios['paxos']!
  const hasty = { ...mission, workload: { ...mission.workload, deadlineMs: 5_000 } }
  const { recording } = sit(hasty, { seed: 1, level, seats: [0], durationMs: 60_000 })
  const left = runToCompletion(debriefSteps(hasty, recording, 0)).moments.find(({ kind }) => kind === 'left')
  expect(describeMoment(left!, hasty)[1]).toContain(expectedText)
})
