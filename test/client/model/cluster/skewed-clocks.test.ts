import { afterEach, expect, test } from 'vitest'
import { toChildArray } from 'preact'
import type { ComponentChildren, VNode } from 'preact'
import { Button } from '#client/components/index.ts'
import { formatOffset } from '#client/model/cluster/format-metric.ts'
import { createInstructorModel } from '#client/model/cluster/instructor-model.ts'
import type { InstructorModel } from '#client/model/cluster/instructor-model.ts'
import { targetsAllClusters } from '#client/pages/instructor/faults/fault-commands.ts'
import { SkewedClocksNotice } from '#client/pages/instructor/faults/active-faults.tsx'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { INITIAL_RESULT } from '../../../shared/analysis/results.ts'

/** A variant of the mission that allows clock faults. */
const skewableMission: Mission = {
  ...(missions['election'] as Mission),
  faults: { ...(missions['election'] as Mission).faults, allowsClockFaults: true },
}
const nodes = ['A', 'B', 'C', 'D', 'E']
const bump = {
  do: 'fault',
  atMs: 5_000,
  type: 'clock-bump',
  params: { nodes: ['B'], byMs: -4_000 },
  durationMs: 10_000,
} as const
const openModels: InstructorModel[] = []
afterEach(() => {
  for (const item of openModels.splice(0)) item.close()
  targetsAllClusters.value = false
})

function createSkewedCluster(): InstructorModel['clusters'][number] {
  const facts: Fact[] = []
  const { settings } = playHeadlessRound(
    skewableMission,
    {
      seed: 3,
      nodes: 5,
      durationMs: 60_000,
      rules: 'good',
      chaos: { format: PLAN_FORMAT, title: 'Bump', missionId: null, seed: null, steps: [bump] },
    },
    fact => facts.push(fact),
  )
  const model = createInstructorModel(
    skewableMission,
    'L2',
    {
      clusters: [
        {
          cluster: 4,
          name: 'Heron',
          nodes,
          seed: 1,
          clusterParams: {},
          clockOffsetsMs: [...settings.clockOffsetsMs],
          nowMs: 60_000,
          facts,
          badges: nodes.map(() => ({ fill: 'empty', isLeader: false, label: '', summary: null })),
          plans: [],
          result: INITIAL_RESULT,
          incidents: [],
          exposed: {},
        },
      ],
    },
    0,
  )
  openModels.push(model)
  const [cluster] = model.clusters
  if (cluster === undefined) throw new Error('no cluster')
  return cluster
}

const isNode = (value: ComponentChildren): value is VNode<{ children?: ComponentChildren; onClick?: () => void }> =>
  typeof value === 'object' && value !== null && 'props' in value
const descendants = (value: ComponentChildren): ComponentChildren[] => [
  value,
  ...(isNode(value) ? toChildArray(value.props.children).flatMap(descendants) : []),
]
const textOf = (value: ComponentChildren): string =>
  descendants(value)
    .filter(item => typeof item === 'string')
    .join(' ')

test('lists clocks that remain skewed after a fault ends, and resets them with one button', () => {
  const cluster = createSkewedCluster()
  const sent: InstructorCommand[] = []
  const session = {
    command: (command: InstructorCommand) => {
      sent.push(command)
      return Promise.resolve(true)
    },
  }
  const renderAt = (atMs: number) => SkewedClocksNotice({ session, cluster, atMs })
  expect([renderAt(4_000), renderAt(9_000)]).toEqual([null, null])
  const notice = renderAt(20_000)
  expect(textOf(notice)).toBe('Clocks still skewed: B −4.0 s Set clocks right')
  const press = (): void =>
    descendants(notice)
      .filter(isNode)
      .find(item => item.type === Button)
      ?.props.onClick?.()
  targetsAllClusters.value = false
  press()
  targetsAllClusters.value = true
  press()
  expect(sent).toEqual([
    { kind: 'set-clocks', cluster: 4 },
    { kind: 'set-clocks', cluster: null },
  ])
})

test.each([
  [0, '+0.0 s'],
  [-30, '+0.0 s'],
  [30, '+0.0 s'],
  [-60, '−0.1 s'],
  [1_234, '+1.2 s'],
  [-10_000, '−10.0 s'],
])('formats an offset of %i ms as %s', (ms, text) => expect(formatOffset(ms)).toBe(text))
