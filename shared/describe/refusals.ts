import type { Sentence } from '../sim/model/facts.ts'
import type { FaultRegistry } from '../sim/model/fault.ts'
import type { ActionRefusal, Expected, FaultRefusal, Refusal, Sentences } from '../sim/model/refusals.ts'
import type { Scenario } from '../sim/model/scenario.ts'

/**
 * Why something cannot be done, in words. Small, since a student's page needs it: what a mission or a fault refuses by
 * itself stands in the mission's and the fault's own words.
 */

/** The words for refusals in one language. A code without its sentence does not compile. */
export interface RefusalWords {
  /** What a value must do or be. */
  expected: Sentences<Expected>
  refusals: Sentences<ActionRefusal | Exclude<FaultRefusal, { code: 'invalid' }>>
  /** For a code that this version does not know any more. */
  unknown(code: string): string
}

const expected: RefusalWords['expected'] = {
  whole: ({ least, most, unit }) => `be a whole number from ${least} to ${most}${unit === '' ? '' : ` ${unit}`}`,
  'one-of': ({ options }) => `be one of ${options.join(', ')}`,
  letter: ({ kinds }) => `be a message of kind ${kinds.join(' or ')}`,
  boolean: () => 'be true or false',
  stamp: ({ numbers, most }) => `be ${numbers} whole numbers from 0 to ${most}: the clock, and one for each node`,
  nodes: ({ nodes, proper }) => `list some${proper ? ', not all,' : ''} of the nodes ${nodes.join(', ')}, each once`,
}

export const english: RefusalWords = {
  expected,
  refusals: {
    crashed: () => 'Your node has crashed. It comes back by itself.',
    'letter-gone': () => 'That message is gone.',
    'request-gone': () => 'That request is gone.',
    'unknown-action': () => 'There is no such action.',
    'unknown-field': ({ name }) => `This action has no field ${JSON.stringify(name)}.`,
    'must-be': ({ name, expected: what }) => `${name} must ${sentenceIn(expected, what) ?? 'be something else'}.`,
    'unknown-fault': ({ type }) => `There is no fault ${JSON.stringify(type)}.`,
    'fault-active': ({ id }) => `A fault named ${JSON.stringify(id)} is active already.`,
    'too-many-faults': ({ most }) => `At most ${most} faults at a time.`,
    'no-parameters': () => 'The parameters must be an object.',
    'unknown-parameter': ({ name }) => `This fault has no parameter ${JSON.stringify(name)}.`,
    endless: ({ mostMs }) => `This fault needs an end: at most ${mostMs} ms.`,
    lasts: ({ mostMs }) => `This fault lasts from 1 to ${mostMs} ms.`,
    lies: () => 'In this mission a damaged message is always caught and thrown away: nobody lies.',
    'bent-clocks': () => 'In this mission no clock is bent in mid-round: its safety rests on clocks that run true.',
    'lost-writes': () =>
      'In this mission nothing that was written is lost: its nodes count on from what their disks have.',
  },
  unknown: code => `It cannot be done (${code}).`,
}

/** The sentence of a catalogue for a value, by its code; null when it has none. */
export function sentenceIn(catalogue: object, value: { readonly code: string }): string | null {
  if (!Object.hasOwn(catalogue, value.code)) return null
  return (catalogue as { readonly [code: string]: (value: object) => string })[value.code]?.(value) ?? null
}

/** How refusals are told in one language. What an earlier version kept is a sentence already, and stays as it is. */
export interface Refusing {
  /** Why a click cannot be done. `mission`: with its own sentences in the same language; null where it has no say. */
  refusalWords(refusal: Refusal | Sentence, mission: Pick<Scenario, 'refusals'> | null): string
  /** Why a fault cannot be started, or something of the world's own. `registry`: the faults in the same language. */
  faultRefusalWords(refusal: FaultRefusal | ActionRefusal | Sentence, registry: FaultRegistry): string
}

/** Refusals in the words of a catalogue. */
export function refusingIn(words: RefusalWords): Refusing {
  return {
    refusalWords: (refusal, mission) =>
      typeof refusal === 'string'
        ? refusal
        : (sentenceIn(mission?.refusals ?? {}, refusal) ??
          sentenceIn(words.refusals, refusal) ??
          words.unknown(refusal.code)),
    faultRefusalWords(refusal, registry) {
      if (typeof refusal === 'string') return refusal
      if (refusal.code !== 'invalid') return sentenceIn(words.refusals, refusal) ?? words.unknown(refusal.code)
      const { why } = refusal
      const fault = Object.values(registry).find(({ invalid }) => Object.hasOwn(invalid?.sentences ?? {}, why))
      return fault?.invalid?.sentences[why] ?? words.unknown(why)
    },
  }
}

export const { refusalWords, faultRefusalWords } = refusingIn(english)
