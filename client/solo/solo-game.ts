import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { settingsFor } from '../../shared/recording/header.ts'
import { recordInputs } from '../../shared/recording/play-headless.ts'
import { toldAt, watchQuality } from '../../shared/analysis/decision-quality.ts'
import type { Recording } from '../../shared/recording/format.ts'
import { simulatedMs } from '../../shared/classroom/round-length.ts'
import { watchEarned } from '../../shared/analysis/earned.ts'
import { foldScore, newScore, publicScoreOf } from '../../shared/analysis/score.ts'
import { watchTrials } from '../../shared/analysis/trials.ts'
import { nodeIds } from '../../shared/sim/create.ts'
import { drawBetween } from '../../shared/sim/engine/random.ts'
import type { FactOf } from '../../shared/sim/model/facts.ts'
import type { Scenario } from '../../shared/sim/model/scenario.ts'
import type { Level, NodeId } from '../../shared/sim/model/types.ts'
import type { QualityTold, Score } from '../../shared/analysis/public-figures.ts'
import { texts } from '../texts/solo.ts'
import { localGame } from './local-game.ts'
import type { LocalGame } from './local-game.ts'
import type { PlayedSoFar } from '../link/room/local-link.ts'
import { missionSteps } from '../../shared/chaos/mission-plan.ts'

/** Practice alone: any mission, against bots, of whom one may hold a wrong idea. */

export interface SoloChoice {
  mission: Scenario
  level: Level
  nodes: number
  minutes: number
  seed: number
  chaos: boolean
  hidden: boolean
}
/** A peer's wrong idea, by the name of the misconception. */
export interface Hidden {
  node: NodeId
  belief: string
}

export interface Solo extends Readonly<LocalGame> {
  readonly choice: SoloChoice
  readonly hidden: Hidden | null
  readonly over: ReadonlySignal<boolean>
  score(): Score
  readonly breaches: readonly FactOf<'breached'>[]
  /** How the own decisions were. */
  quality(): QualityTold | null
  recording(): Recording
}

/** The page's own node. */
const SEAT = 0
/** With fewer ideas to choose from than this, those that a whole cluster would share count too. */
const IDEAS_LEAST = 2

/** The wrong ideas that a single peer of this mission may hold. */
export function ideasOf(mission: Scenario): string[] {
  const all = Object.keys(mission.misconceptions),
    own = all.filter(id => mission.misconceptions[id]?.heldBy === 'one')
  return own.length < IDEAS_LEAST ? all : own
}

/** Who believes what: drawn from the seed, never the page's own node. */
export function hiddenOf(mission: Scenario, seed: number, nodes: number): Hidden | null {
  const ideas = ideasOf(mission),
    belief = ideas[drawBetween(seed, 'hidden idea', 0, 0, 0, Math.max(0, ideas.length - 1))]
  const node = nodeIds(nodes)[drawBetween(seed, 'hidden holder', 0, 0, 1, nodes - 1)]
  return belief === undefined || node === undefined ? null : { node, belief }
}

/** Begins a round in this page, or takes up one that was `played` so far. */
export function startSolo(choice: SoloChoice, played?: PlayedSoFar): Solo {
  const { mission, level, nodes, seed } = choice,
    ids = nodeIds(nodes),
    durationMs = simulatedMs(mission, level, choice.minutes)
  const hidden = choice.hidden ? hiddenOf(mission, seed, nodes) : null
  const settings = settingsFor(
    mission,
    seed,
    nodes,
    durationMs,
    level,
    ids.map((_, seat) => (seat === SEAT ? ('student' as const) : ('bot' as const))),
    hidden === null ? {} : { [String(ids.indexOf(hidden.node))]: hidden.belief },
  )
  const watch = watchQuality(mission, () => own.link.sim),
    score = newScore(ids),
    earned = watchEarned(mission, { seed, settings }),
    trials = watchTrials(mission, { seed, settings }),
    breaches: FactOf<'breached'>[] = [],
    over = signal(false)
  const own = localGame(
    {
      scenario: mission,
      seed,
      settings,
      steps: choice.chaos ? missionSteps(mission, seed, durationMs) : [],
      seat: SEAT,
      name: texts.you,
      cluster: texts.cluster,
      ...(played === undefined ? {} : { played }),
    },
    fact => {
      watch.take(fact)
      foldScore(score, fact, mission)
      earned.take(fact)
      trials.take(fact)
      if (fact.kind === 'breached') breaches.push(fact)
      if (fact.kind === 'ended') over.value = true
    },
  )
  return {
    ...own,
    choice,
    hidden,
    over,
    breaches,
    score: () => publicScoreOf(score, earned.result(own.link.sim.world.nowMs), trials.isSafetyTried()),
    quality: () => toldAt(watch, SEAT),
    recording: () => recordInputs(mission, seed, settings, own.link.inputs, texts.cluster),
  }
}
