// Evaluates a student's decisions to wait. A wait is sound if the mission allows doing nothing about its situation. A
// sound wait is a right move, and an unsound one is late. Each situation yields at most one of each, however often its
// card returns. Waiting is right so often that pressing it blindly would earn a good grade, so sound waits count only
// up to the number of the student's right actions.

import type { FactOf } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { triggerOf } from '../../sim/model/types.ts'
import type { Level, MissionTypes, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import type { Decision } from './evaluate-decision.ts'
import { answersOffer } from './offers.ts'
import type { DecisionOffer } from './offers.ts'
import { actionsOf, findWaitedSituation, isSameMove } from './situations.ts'

/** An unsound wait that the student has not made up for by acting. */
interface LateWait {
  situationId: string
  /** The actions that the student could have taken instead. */
  actions: readonly PartialAction[]
  /** The node's running time at the wait. */
  runningMs: number
}

/** What the evaluation of a wait depends on. */
interface WaitContext {
  level: Level
  /** The node's states during the grace period, oldest first. The card may have changed just before the press. */
  states: readonly Self[]
  runningMs: number
  /** The offers that have been recorded as late decisions, and not answered since. */
  lateOffers: readonly DecisionOffer[]
  /** Whether a pause or a slow machine delayed the wait, which is then not held against the student. */
  wasDelayed: boolean
}

/** A key may be used again later in the round, for a new situation. */
const idOf = ({ key, sinceMs }: Situation): string => `${key} ${sinceMs}`

const answersAny = (actions: readonly PartialAction[], offer: DecisionOffer): boolean =>
  actions.some(action => answersOffer(action, offer))

/** Returns whether a decision is to wait when that was right. */
export const isSoundWait = ({ choice, mistake }: Decision): boolean => mistake === null && choice === 'nothing'

/** Removes the sound waits that exceed the number of right actions. */
export function withoutExcessWaits(decisions: readonly Decision[]): Decision[] {
  let allowance = decisions.filter(decision => decision.mistake === null && !isSoundWait(decision)).length
  return decisions.filter(decision => !isSoundWait(decision) || allowance-- > 0)
}

/** The waits of one student. */
export class Waits {
  readonly #mission: Mission
  readonly #evaluatedRevisions = new Set<string>()
  readonly #creditedSituations = new Set<string>()
  #late: LateWait[] = []

  constructor(mission: Mission) {
    this.#mission = mission
  }

  /** Evaluates a wait. Returns null if it matches no situation, or if it adds nothing to what has been counted. */
  evaluate({ action, atMs, n }: FactOf<'acted'>, context: WaitContext): Decision | null {
    const matches = context.states.flatMap(self => {
      const situation = findWaitedSituation(this.#mission, context.level, self, action)
      return situation === undefined ? [] : [{ self, situation }]
    })
    const situation = matches.at(-1)?.situation
    if (situation === undefined) return null
    const revisionId = `${idOf(situation)} ${situation.revision}`
    if (this.#evaluatedRevisions.has(revisionId)) return null
    this.#evaluatedRevisions.add(revisionId)
    const verdicts = matches.map(match => this.#mission.protocol.judge(match.self, match.situation.event, 'nothing'))
    const [mistake = null] = verdicts.includes(null) ? [] : verdicts
    const isCounted = mistake === null ? this.#credit(situation) : this.#recordLate(situation, context)
    if (!isCounted) return null
    return { atMs, fact: n, about: triggerOf(situation.event), choice: 'nothing', mistake, applicableRules: [] }
  }

  /** Returns whether a wait has been counted as the late decision about this offer. */
  covers(offer: DecisionOffer): boolean {
    return this.#late.some(late => late.runningMs >= offer.openedAtRunningMs && answersAny(late.actions, offer))
  }

  /** Call with each action of the student. Returns whether it makes up for an unsound wait. */
  onAction(action: MissionTypes['action']): boolean {
    const count = this.#late.length
    this.#late = this.#late.filter(({ actions }) => !actions.some(offered => isSameMove(offered, action)))
    return this.#late.length < count
  }

  #credit(situation: Situation): boolean {
    if (this.#creditedSituations.has(idOf(situation))) return false
    this.#creditedSituations.add(idOf(situation))
    return true
  }

  #recordLate(situation: Situation, { runningMs, lateOffers, wasDelayed }: WaitContext): boolean {
    const situationId = idOf(situation)
    const actions = actionsOf(situation.options)
    const isCounted =
      this.#late.some(late => late.situationId === situationId) || lateOffers.some(offer => answersAny(actions, offer))
    if (isCounted || wasDelayed) return false
    this.#late.push({ situationId, actions, runningMs })
    return true
  }
}
