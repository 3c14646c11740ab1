// Solo practice: any mission against bots.

import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { createHeader } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import type { Recording } from '#shared/recording/format.ts'
import { setUpSoloRound, soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import type { SoloRoundOptions } from '#shared/recording/solo-round.ts'
import { watchRound } from '#shared/review/debrief/debrief.ts'
import type { RoundEvaluation } from '#shared/review/debrief/debrief.ts'
import type { RoundResult, StudentScore } from '#shared/sim/model/results.ts'
import { seatCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/solo'
import { createLocalGame } from './local-game.ts'
import type { LocalGame } from './local-game.ts'
import type { LocalRound, RoundProgress } from '../room/local-connection.ts'

/** A practice round, before it starts. */
export interface SoloChoice extends SoloRoundOptions {
  mission: Mission
  /** The stars of the previous attempt with the same seed. */
  previousStars?: number | undefined
}
export interface SoloGame extends Readonly<LocalGame> {
  readonly choice: SoloChoice
  readonly seat: number
  readonly isOver: ReadonlySignal<boolean>
  readonly evaluation: RoundEvaluation
  result(): RoundResult
  /** Returns the student's stars so far. */
  stars(this: void): StudentScore['stars']
  /**
   * Returns the inputs so far as a recording. It omits the digests (checksums of the simulation), which would need a
   * replay to compute.
   */
  partialRecording(): Recording
  recording(): Recording
}

/** Returns the student's seat. */
const chooseSeat = ({ mission, stage = 'guided', position, nodes }: SoloChoice): number =>
  Math.min(soloOptionsOfStage(mission, stage, position).seat, seatCountOf(mission, nodes) - 1)

/** Builds the round for a choice, with bots at all other seats. */
export function createPracticeRound(choice: SoloChoice): Pick<LocalRound, 'mission' | 'seed' | 'settings' | 'steps'> {
  const { mission, seed } = choice
  const seat = chooseSeat(choice)
  const { settings, steps } = setUpSoloRound(mission, choice, seat)
  if (mission.setup.giveHeadStart !== undefined) settings.turn ??= seat
  return { mission, seed, settings, steps }
}

/** Starts a round in this page, or resumes one from `played`, with the settings that it has recorded. */
export function startSolo(choice: SoloChoice, played?: RoundProgress & Pick<LocalRound, 'settings'>): SoloGame {
  const { mission, seed } = choice
  const seat = chooseSeat(choice)
  const round = createPracticeRound(choice)
  const { settings } = played ?? round
  const evaluation = watchRound(mission, { seed, settings }, () => local.link.sim)
  const { results } = evaluation
  const isOver = signal(false)
  const local = createLocalGame(
    {
      ...round,
      settings,
      seat,
      name: texts.you,
      cluster: texts.cluster,
      results,
      onInstantEnd: evaluation.onInstantEnd,
      ...(played === undefined ? {} : { played }),
    },
    fact => {
      evaluation.onFact(fact)
      if (fact.kind === 'ended') isOver.value = true
    },
  )
  return {
    ...local,
    choice,
    seat,
    isOver,
    evaluation,
    result: () => results.result(),
    stars: () => results.studentScore(seat)?.stars ?? 0,
    partialRecording: () => ({
      header: createHeader(mission, seed, settings, texts.cluster, 1),
      entries: local.link.inputs.map(input => ({ t: 'input', input })),
    }),
    recording: () => recordInputs(mission, seed, settings, local.link.inputs, texts.cluster),
  }
}
