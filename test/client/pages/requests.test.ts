import { isValidElement, toChildArray } from 'preact'
import type { ComponentChildren, ComponentProps, VNode } from 'preact'
import { expect, test } from 'vitest'
import { describeMoment } from '#client/localized/debrief-text.ts'
import { ActionButtons } from '#client/pages/play/round/action-buttons.tsx'
import { RequestsPanel } from '#client/pages/play/round/requests.tsx'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildDebriefInSteps } from '#shared/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from '../../shared/debrief/students.ts'

const descendants = (children: ComponentChildren): VNode<{ isHighlighted?: () => boolean }>[] =>
  toChildArray(children).flatMap(child => (isValidElement(child) ? [child, ...descendants(child.props.children)] : []))

test.each([true, false])("highlights a ticket's buttons unless it is early: %s", isEarly => {
  const ticket = { request: { n: 1, atMs: 0, deadlineAtMs: 9 }, waitReason: '', isActive: true, isEarly, buttons: [] }
  const props = {
    game: { student: { outcomes: { value: [] } } },
    controls: { view: {}, tickets: [ticket] },
    hasClients: true,
  }
  const buttons = descendants(RequestsPanel(props as unknown as ComponentProps<typeof RequestsPanel>)).find(
    ({ type }) => Object.is(type, ActionButtons),
  )
  expect(buttons?.props.isHighlighted?.()).toBe(!isEarly)
})

test.each([
  ['L2', 'Your screen said'],
  ['L3', 'Your node’s last note'],
] as const)('the debrief describes a client timeout at %s with: %s', (level, expectedText) => {
  const mission = missions['paxos']!
  const shortDeadlineMission = { ...mission, workload: { ...mission.workload, deadlineMs: 5_000 } }
  const { recording } = playWithStudents(shortDeadlineMission, { seed: 1, level, seats: [0], durationMs: 60_000 })
  const timeoutMoment = runToCompletion(buildDebriefInSteps(shortDeadlineMission, recording, 0)).moments.find(
    ({ kind }) => kind === 'left',
  )
  expect(describeMoment(timeoutMoment!)[1]).toContain(expectedText)
})
