import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { headerOf } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { toldAt, watchQuality } from '#shared/analysis/decisions/decision-quality.ts'
import type { Recording } from '#shared/recording/format.ts'
import { roundAlone } from '#shared/recording/round-alone.ts'
import type { AloneChoice } from '#shared/recording/round-alone.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import { foldScore, newScore, publicScoreOf } from '#shared/analysis/score.ts'
import { watchTrials } from '#shared/analysis/trials.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { Settings } from '#shared/sim/model/types.ts'
import type { QualityTold, Score } from '#shared/analysis/public-figures.ts'
import { texts } from '../texts/solo.ts'
import { localGame } from './local-game.ts'
import type { LocalGame } from './local-game.ts'
import type { PlayedSoFar } from '../link/room/local-link.ts'
import type { DiaryEntry } from '#shared/reveal/diaries.ts'
import type { Hidden, Undealt } from './hidden-idea.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { hiddenOf } from './hidden-idea.ts'
import { watchDiaries } from '#shared/reveal/diaries.ts'
import { positionOf } from '#shared/sim/model/shown/position.ts'

/** Practice alone: any mission, against bots, of whom one may hold a wrong idea. */

export interface SoloChoice extends AloneChoice {
  mission: Scenario
  chaos: boolean
  hidden: boolean
  /** What the try before earned on the same network. */
  before?: number | undefined
  /** A round of a class once more: the student's seat, and the settings and faults that it had. */
  again?: { seat: number; settings: Settings; steps: readonly PlanStep[] }
}
export interface Solo extends Readonly<LocalGame> {
  readonly choice: SoloChoice
  readonly hidden: Hidden | null
  /** What the peers have noted so far; nothing where no idea is hidden. */
  readonly diaries: readonly DiaryEntry[]
  readonly seat: number
  readonly over: ReadonlySignal<boolean>
  score(): Score
  readonly breaches: readonly FactOf<'breached'>[]
  /** How the own decisions were. */
  quality(): QualityTold | null
  /** The round so far, without digests: nothing has to be played again for it. */
  soFar(): Recording
  recording(): Recording
}

/** Where the student sits. A wrong idea is hunted from the first seat, for which `hiddenOf` deals it. */
function seatOf({ mission, hidden, again, position, nodes }: SoloChoice): number {
  const best = positionOf(mission, position)?.seats[0]
  return again?.seat ?? (hidden ? 0 : best === undefined ? (mission.practiceSeat ?? 0) : nodeIds(nodes).indexOf(best))
}

/** The round that a choice stands for, with bots at all seats but the page's. */
export function undealtOf(choice: SoloChoice): Undealt {
  const { mission, seed, chaos, again } = choice
  const { settings, steps } = roundAlone(mission, choice, seatOf(choice))
  return {
    scenario: mission,
    seed,
    settings: again === undefined ? settings : { ...again.settings, playedBy: settings.playedBy },
    steps: again?.steps ?? (chaos ? steps : []),
  }
}

/** Seeds that are tried for a round in which a wrong idea shows. */
const SEEDS_TRIED = 20

/** The choice itself, or that of the next seed in which a wrong idea shows twice; null where none does. */
export function dealt(choice: SoloChoice): SoloChoice | null {
  if (!choice.hidden) return choice
  return (
    Array.from({ length: SEEDS_TRIED }, (_, more) => ({ ...choice, seed: choice.seed + more })).find(
      one => hiddenOf(undealtOf(one)) !== null,
    ) ?? null
  )
}

/** Begins a round in this page, or takes up one that was `played` so far. */
export function startSolo(choice: SoloChoice, played?: PlayedSoFar): Solo {
  const { mission, seed } = choice
  const ids = nodeIds(choice.nodes)
  const seat = seatOf(choice)
  const round = undealtOf(choice)
  const hidden = choice.hidden ? hiddenOf(round) : null
  const settings =
    hidden === null ? round.settings : { ...round.settings, beliefs: { [ids.indexOf(hidden.node)]: hidden.belief } }
  const diaries = watchDiaries(mission, seat)
  const watch = watchQuality(mission, () => own.link.sim)
  const score = newScore(ids)
  const earned = watchEarned(mission, { seed, settings })
  const trials = watchTrials(mission, { seed, settings })
  const breaches: FactOf<'breached'>[] = []
  const over = signal(false)
  const own = localGame(
    {
      ...round,
      settings,
      seat,
      name: texts.you,
      cluster: texts.cluster,
      ...(played === undefined ? {} : { played }),
    },
    fact => {
      watch.take(fact)
      if (hidden !== null) diaries.take(fact, own.link.sim)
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
    diaries: diaries.entries,
    seat,
    over,
    breaches,
    score: () => publicScoreOf(score, earned.result(own.link.sim.world.nowMs), trials.isSafetyTried()),
    quality: () => toldAt(watch, seat),
    soFar: () => ({
      header: headerOf(mission, seed, settings, 'Practice', 1),
      entries: own.link.inputs.map(input => ({ t: 'input', input })),
    }),
    recording: () => recordInputs(mission, seed, settings, own.link.inputs, texts.cluster),
  }
}
