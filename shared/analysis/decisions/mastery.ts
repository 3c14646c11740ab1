// What a student has mastered in a self-paced round. Help fades separately for each kind of decision: the first card
// prints its rule, the second does not, and then the node answers that kind itself. A mistake starts the kind over.
// A card without a wrong option has nothing to master, so the node takes it over after one answer.

import { possibleMistakesOnCard } from './possible-mistakes.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { isAdversary } from '../../sim/model/secret-roles.ts'
import type { Level, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'

/** A right action, together with the serious mistakes that its card offers: the unsafe and the central ones. */
export interface DecisionKind {
  id: string
  /** The card's rule, which several kinds may share. */
  rule: string
  /** `serious`: the card offers a serious mistake. `minor`: only others. `none`: every option is right. */
  risk: 'serious' | 'minor' | 'none'
  /** Set for a guess, or a move against the protocol such as a traitor's. The node never takes it over. */
  isFreeChoice?: true
}

const FREE_CHOICE: DecisionKind = { id: 'free choice', rule: '', risk: 'none', isFreeChoice: true }

/** How many right answers in a row master a kind. Only the first card prints its rule. */
const MASTERY_STREAK_MIN = 2

/** Returns the kind of a card whose right answer is `answer`. */
export function kindOfDecision(
  mission: Mission,
  level: Level,
  self: Self,
  situation: Situation,
  answer: PartialAction,
): DecisionKind {
  if (isAdversary(mission, self)) return FREE_CHOICE
  const mistakes = possibleMistakesOnCard(mission, level, self, situation)
  const { options } = situation
  if (mistakes.length === 0 && options.length > 2 && options.every(({ choice }) => choice !== 'wait'))
    return FREE_CHOICE
  const codes = mistakes
    .filter(({ severity, code }) => severity === 'unsafe' || mission.scoring.centralMistakes.includes(code))
    .map(({ code }) => code)
  const risk = codes.length > 0 ? 'serious' : mistakes.length > 0 ? 'minor' : 'none'
  return {
    id: [answer.kind, ...(risk === 'serious' ? new Set(codes.toSorted()) : [risk])].join(' '),
    rule: situation.rule,
    risk,
  }
}

/** One student's right answers in a row, for each kind of decision. */
export class Mastery {
  readonly #streaks = new Map<string, number>()
  /** The rules whose latest card was answered correctly. */
  readonly #appliedRules = new Set<string>()

  /** A minor kind skips the card with the rule if the student has applied that rule in another kind. */
  #streakOf({ id, rule, risk }: DecisionKind): number {
    return this.#streaks.get(id) ?? (risk === 'minor' && this.#appliedRules.has(rule) ? 1 : 0)
  }

  record(kind: DecisionKind, isRight: boolean): void {
    if (kind.isFreeChoice) return
    this.#streaks.set(kind.id, isRight ? this.#streakOf(kind) + 1 : 0)
    if (isRight) this.#appliedRules.add(kind.rule)
    else this.#appliedRules.delete(kind.rule)
  }

  /** Returns whether the kind is new, or the last answer to it was wrong. */
  needsRule(kind: DecisionKind): boolean {
    return this.#streakOf(kind) === 0
  }

  /** Returns whether the node answers this kind itself, apart from spot checks. */
  isAutomated(kind: DecisionKind): boolean {
    return this.#streakOf(kind) >= (kind.risk === 'none' ? 1 : MASTERY_STREAK_MIN)
  }
}
