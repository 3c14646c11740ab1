import { missions } from '#shared/missions/index.ts'
import type { TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'

const [, , read] = missions['truetime']!.play.coach(undefined)

const write: ScriptStep<TrueTimeTypes> = { request: { kind: 'write', key: 'x', value: 50 } }

/** The node answers a read at 120 with 40. Then a write of 50 arrives during [110, 118]. */
export const afterReadAt120: readonly ScriptStep[] = [
  ...read!.script,
  { act: { kind: 'answer-peer', message: 1, value: 40 } },
  write,
]
