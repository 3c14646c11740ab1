// What a screen reader says about a decision card.

import type { Board } from '#shared/sim/model/view/board.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/common'
import { announcementKey, asSentence, sentencesOf } from '../announcement.ts'

export interface SpokenCard {
  facts: string
  /** See `revisionOfSituation`. */
  revision?: string | undefined
  /** Empty if it is not shown. */
  rule: string
  options: readonly { label: string; shortcut: string | null }[]
}

/** Returns the sentences of a card's question, of the board's facts and of the rule, and one line with all options. */
export function describeCard({ facts, rule, options }: SpokenCard, board: Board | undefined): string[] {
  const parts = [facts, board?.decidingFacts ?? board?.summary ?? '', rule].filter(part => part !== '')
  // A guided card may repeat a sentence of its board.
  const sentences = new Set(parts.map(asSentence).flatMap(sentencesOf))
  const labels = options.map(({ label, shortcut: key }) => (key === null ? label : texts.keyedOption({ key, label })))
  return labels.length === 0 ? [...sentences] : [...sentences, labels.map(asSentence).join(' ')]
}

/** Returns a situation's revision, with its message's number: a later message under one key may need another answer. */
export const revisionOfSituation = ({ revision, event }: Situation): string =>
  event.on === 'message' ? `${revision} ${event.message.n}` : revision

/** Returns a key that changes when a card must be read again. A board's summary changes too often to be part of it. */
export const revisionOfCard = ({ facts, revision, rule, options }: SpokenCard, board: Board | undefined): string =>
  announcementKey([facts, board?.decidingFacts, rule, ...options.map(({ label }) => label)].join('\n'), revision)
