// Samples what a mission shows to students, from rounds in which they make mistakes. The contract test checks the
// samples, and `npm run shots -- boards` draws them.

import { actionsOf, completeAction, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { explainDecision } from '#shared/review/moments/pictures.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import { snapshotGroundTruth } from '#shared/review/moments/truth.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { answerCarelessly, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions } from './card-students.ts'

/** Long names, which are the hardest to fit. */
export const PLAYER_NAMES = Object.fromEntries(['B', 'C', 'D', 'E', 'F', 'G'].map(id => [id, `${id}artholomew Jones`]))

const SAMPLE_INTERVAL_MS = 3_000
const MISTAKE_PERCENT = 15
/** Of each kind of card, the first few are sampled and then only some, so that rare cards are covered cheaply. */
const FIRST_SAMPLES = 3
const LATER_SAMPLE_INTERVAL = 11

/** The state of a student's node and of its cluster at one instant. It holds no text, so it serves every language. */
interface Moment {
  self: Self
  level: Level
  truth: GlobalState
}

export interface PlaySample extends Moment {
  /** Everything in the queue. The first is on the card. */
  situations: Situation[]
}

/** Returns the debrief that each option of the card would get. Each has two boards, so samples do not retain them. */
export function explainOptions(
  mission: Mission,
  { self, truth, situations: [situation] }: PlaySample,
  viewer: Viewer = { isOwn: true, names: PLAYER_NAMES },
) {
  if (situation === undefined) return []
  return situation.options.flatMap(option => {
    const [chosen] = actionsOf([option])
    const action = chosen === undefined ? 'nothing' : completeAction(mission, self, chosen)
    const mistake = mission.protocol.judge(self, situation.event, action)
    const decision = { self, situation, action, mistake, violation: null, truth } as const
    const explanation = explainDecision(mission, decision, viewer)
    return [{ option: option.id, isSound: mistake === null, explanation }]
  })
}

/** Returns what a mission shows at a moment. */
export function showMoment(mission: Mission, moment: Moment): PlaySample {
  return { ...moment, situations: situationsOf(mission, moment.level, moment.self) }
}

/**
 * Plays a round with a careless student at every seat. Returns some of its moments, and the distinct mistakes among all
 * options of its cards.
 */
export function sampleMoments(
  mission: Mission,
  seed: number,
  nodes: number,
  level: Level,
  round: Pick<DecisionCardRoundOptions, 'durationMs' | 'stage'> = { durationMs: 240_000 },
) {
  const moments: Moment[] = []
  const mistakes = new Map<string, Mistake>()
  const counts = new Map<string, number>()
  function judgeOptions(self: Self, { options, event }: Situation): void {
    for (const action of ['nothing' as const, ...actionsOf(options).map(one => completeAction(mission, self, one))]) {
      const mistake = mission.protocol.judge(self, event, action)
      if (mistake !== null) mistakes.set(JSON.stringify(mistake), mistake)
    }
  }
  runDecisionCards(mission, {
    seed,
    nodes,
    level,
    ...round,
    strategy: answerCarelessly(MISTAKE_PERCENT),
    onLook({ sim, seat, atMs, self, situations: [card] }) {
      if (self !== null && card !== undefined) judgeOptions(self, card)
      if (self === null || atMs % SAMPLE_INTERVAL_MS !== 0) return
      const kind = `${self.role} ${card?.options.map(({ id }) => id).join()}`
      const count = counts.get(kind) ?? 0
      counts.set(kind, count + 1)
      if (count >= FIRST_SAMPLES && count % LATER_SAMPLE_INTERVAL !== 0) return
      const truth = snapshotGroundTruth(sim)
      moments.push({ self: truth.nodes[seat]!.self, level, truth })
    },
  })
  return { moments, mistakes: [...mistakes.values()] }
}

/** Like `sampleMoments`, and returns what the students saw. */
export const samplePlay = (...[mission, ...round]: Parameters<typeof sampleMoments>): PlaySample[] =>
  sampleMoments(mission, ...round).moments.map(moment => showMoment(mission, moment))
