// Compares the moments of a replayed round with what its students' pages showed, and with the scores that were stored.

import { countMoves } from '#shared/analysis/decisions/decision-quality.ts'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { replay } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import { RoundMoments } from '#shared/review/moments/moments.ts'
import type { DecisionMoment, NodeScreen } from '#shared/review/moments/moments.ts'
import { explainDecision } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sameJson } from '#shared/util/json.ts'
import { describeBoard, describeCard, describeState } from './witnessed-round.ts'
import type { SeenPress, Sight, WitnessedRound } from './witnessed-round.ts'

export const NO_COUNTS = {
  /** Scored answers. The next three add up to this. */
  answers: 0,
  /** The card, its options, the level of help and the board are those of the press. */
  exact: 0,
  /** The same card in an earlier true state, on which the score judged the answer. */
  earlier: 0,
  /** The same card in its true state when the press reached the server. */
  onArrival: 0,
  wrong: 0,
  withdrawn: 0,
  /** Answers that a slow or paused node performed after their press. */
  delayed: 0,
  /** Those of them that were wrong at the press. The score counts them as right, because they were by then. */
  savedByDelay: 0,
  /** Moves that two open cards offered. */
  ambiguous: 0,
  /** Unscored presses, overdue cards and excused mistakes. */
  otherMoments: 0,
  incidents: 0,
  looks: 0,
  /** Looks at which `screenAt` has the card that was on screen. A recording does not say which one was. */
  looksWithSameCard: 0,
}
export type MomentCounts = typeof NO_COUNTS

/** Returns what differs between a rebuilt screen and the real one. */
function differencesOf(mission: Mission, { self, situation, isUnguided }: NodeScreen, sight: Sight): string[] {
  const card = describeCard(situation, isUnguided)
  return [
    ...(card === sight.card ? [] : [`the card reads ${card}, and not ${sight.card}`]),
    ...(describeBoard(mission, self, situation, isUnguided) === sight.board ? [] : ['the board differs']),
  ]
}

/** Returns how the marks contradict the score, or the press. */
function findMarkErrors({ source, options, screen }: DecisionMoment, press: SeenPress | undefined): string[] {
  const pressed = options.filter(option => option.pressed !== null)
  const [option] = pressed
  const errors: string[] = []
  if (source.kind === 'late' || screen.situation === null) return pressed.length > 0 ? ['an option is pressed'] : []
  if (!option?.pressed || pressed.length > 1) return [`${pressed.length} options are pressed`]
  // An id can contain a value of the node's state, so it can differ in the state of another instant.
  const nameOf = (id = ''): string => (screen.atMs === press?.atMs ? id : id.replaceAll(/\d/g, ''))
  if (source.isCounted && nameOf(option.id) !== nameOf(press?.optionIds[0]))
    errors.push(`${option.id} is pressed, and not ${press?.optionIds[0]}`)
  if (option.pressed.mistake !== source.mistake) errors.push('the pressed option has another verdict')
  if (source.mistake === null && !option.isAllowed) errors.push('a right answer is not allowed')
  const isDetailWrong = option.pressed.detail !== '' && option.pressed.detail !== option.right?.detail
  if (source.mistake !== null && (option.right !== null || option.isAllowed) && !isDetailWrong)
    errors.push('a wrong answer is marked as right or allowed')
  if (source.isCounted && options.every(({ right }) => right === null)) errors.push('no option is right')
  if (source.isCounted && (press?.optionIds.length ?? 0) > 1 && option.pressed.detail === '')
    errors.push('the nested option is not named')
  return errors
}

/** Checks every moment of a round. Returns the errors in words, and how much was checked. */
export function checkMoments(mission: Mission, round: WitnessedRound): { errors: string[]; counts: MomentCounts } {
  const replayed = replay(mission, round.recording)
  const results = runToCompletion(computeResultInSteps(round.recording, mission, replayed.endMs))
  const moments = new RoundMoments(replayed, results)
  const seeker = new ReplaySeeker(replayed)
  const { nodes } = round.recording.header
  const counts = { ...NO_COUNTS }
  const errors: string[] = []

  /** Returns whether the node had this state at the beginning or at the end of the screen's millisecond. */
  function isTrueState({ self, atMs }: NodeScreen): boolean {
    const seat = nodes.indexOf(self.id)
    return [atMs - 1, atMs].some(ms => describeState(seeker.seek(ms).self(seat)) === describeState(self))
  }

  function checkAnswer({ source, screen }: DecisionMoment, press: SeenPress | undefined): string[] {
    counts.answers++
    counts.wrong += Number(source.mistake !== null)
    counts.withdrawn += Number(source.kind === 'warned')
    if (press === undefined) return ['nobody pressed it']
    counts.ambiguous += Number(press.isAmbiguous)
    const { situation, isUnguided, atMs } = screen
    if (situation?.key !== press.key) return [`it opens card ${situation?.key}, and not ${press.key}`]
    if (isUnguided !== press.isUnguided) return ['it has another level of help']
    const arrivalMs = press.atMs + round.transitMs
    const isDelayed = source.atMs > arrivalMs
    counts.delayed += Number(isDelayed)
    counts.savedByDelay += Number(isDelayed && press.isWrongNow)
    if (!isDelayed && press.wasCalledWrong === (source.mistake === null)) return ['the page gave the opposite verdict']
    const differences = differencesOf(mission, screen, press)
    if (atMs > arrivalMs) return [`its screen is that of ${atMs} ms, after the press at ${press.atMs} ms`]
    const isExcusedByGrace = source.mistake === null && press.isWrongNow
    // A card that changed while the press was in transit is shown as it was before the change.
    const mayBeEarlier = isExcusedByGrace || press.isAboutEarlierRevision || round.transitMs > 0
    if (differences.length === 0) counts.exact++
    else if (round.transitMs > 0 && atMs === arrivalMs && describeState(screen.self) === press.stateOnArrival)
      counts.onArrival++
    else if (mayBeEarlier && isTrueState(screen)) counts.earlier++
    else return differences
    return []
  }

  function checkDecision(decision: NodeDecision): string[] {
    const moment = moments.momentOf(decision)
    explainDecision(mission, moment.decision, { isOwn: false, names: {} })
    const press = decision.kind === 'late' ? undefined : round.presses.get(decision.fact)
    counts.otherMoments += Number(!decision.isCounted)
    return [...(decision.isCounted ? checkAnswer(moment, press) : []), ...findMarkErrors(moment, press)]
  }

  const { quality, incidents } = results
  for (const decision of [...quality.decisions(), ...quality.excusedMistakes()]) {
    const { node, kind, choice, atMs, mistake, isCounted } = decision
    const name = `${node}'s ${isCounted ? 'scored' : 'unscored'} ${kind} (${choice}, ${mistake?.code ?? 'right'}) at ${atMs} ms`
    try {
      errors.push(...checkDecision(decision).map(error => `${name}: ${error}`))
    } catch (error) {
      errors.push(`${name}: ${String(error)}`)
    }
  }

  for (const { id, node, mistake } of incidents.outlines()) {
    if (node === null) continue
    counts.incidents++
    const decision = moments.decisionOf(id)
    if (decision?.mistake?.code !== mistake?.code) errors.push(`incident ${id} has no decision, or another one`)
    else if (decision && moments.momentOf(decision).incident?.id !== id)
      errors.push(`incident ${id} is not in its moment`)
  }

  for (const node of nodes) {
    const decisions = moments.decisionsOf(node)
    const { moves = countMoves([]), answers } = round.stored.get(node) ?? {}
    const listed = decisions.filter(({ isCounted }) => isCounted).map(one => [one.atMs, one.choice, one.mistake?.code])
    const stored = answers?.list.map(([atMs, kind]) => [
      atMs,
      answers.kinds[kind]?.choice,
      answers.kinds[kind]?.mistake?.code,
    ])
    if (!sameJson(countMoves(decisions), moves)) errors.push(`${node}'s list does not add up to the stored score`)
    if (answers !== null && JSON.stringify(listed) !== JSON.stringify(stored ?? []))
      errors.push(`${node}'s list is not the stored one`)
  }

  for (const look of round.looks) {
    const screen = moments.screenAt(look.node, look.atMs)
    const name = `${look.node}'s screen at ${look.atMs} ms`
    counts.looks++
    if (screen.isUnguided !== look.isUnguided) errors.push(`${name}: it has another level of help`)
    if ((screen.situation?.key ?? null) !== look.key) continue
    counts.looksWithSameCard++
    // What happens at the very time of a look may follow it.
    if (round.transitMs === 0) errors.push(...differencesOf(mission, screen, look).map(error => `${name}: ${error}`))
  }
  return { errors, counts }
}
