import type { InvariantText } from '../sim/model/invariant.ts'
import type { TimedText } from '../sim/model/view/screen.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { MissionTypes } from '../sim/model/types.ts'

/** Words that every mission's catalogue has for its rules, claims and figures. */
export interface CommonWords {
  rules: { readonly [id: string]: TimedText }
  invariants: { readonly [id: string]: InvariantText }
  metrics: { readonly [id: string]: string }
  /** Misconceptions, as somebody who holds them would say them. */
  ideas: { readonly [id: string]: string }
}

type Worded = 'rules' | 'invariants' | 'metrics' | 'misconceptions'

/**
 * Rules, claims, figures and misconceptions of a mission, in the words of a language. What they do stays what it is.
 */
export function wordedIn<S extends MissionTypes>(
  { rules, invariants, metrics, misconceptions }: Pick<Mission<S>, Worded>,
  words: CommonWords,
): Pick<Mission<S>, Worded> {
  const each = <T extends object>(
    parts: { readonly [id: string]: T },
    add: (id: string, part: T) => Partial<T>,
  ): { readonly [id: string]: T } =>
    Object.fromEntries(Object.entries(parts).map(([id, part]) => [id, { ...part, ...add(id, part) }]))
  return {
    rules: each(rules, (id, part) => ({ sentence: words.rules[id] ?? part.sentence })),
    invariants: each(invariants, (id, part) => {
      const said = words.invariants[id] ?? part
      return { statement: said.statement, prevention: said.prevention, sentence: values => said.sentence(values) }
    }),
    metrics: each(metrics, (id, part) => ({ title: words.metrics[id] ?? part.title })),
    misconceptions: each(misconceptions, (id, part) => ({ statement: words.ideas[id] ?? part.statement })),
  }
}
