// Checks that a student who only listens can answer a mission's cards.

import { assignKeys } from '#client/model/student/option-keys.ts'
import { describeCard, revisionOfCard, revisionOfSituation } from '#client/model/student/spoken-card.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { isOptionAllowed } from '../analysis/decisions.ts'
import type { OpenCard } from './board-signs.ts'

export interface HeardCard {
  node: NodeId
  /** Changes when the page reads another card, or the same one again. */
  revision: string
  text: string
  rightKeys: string[]
}

/** Returns what is said about a card after the guided stage, when it states neither its facts nor its rule. */
export function listenTo(mission: Mission, { self, situation }: OpenCard): HeardCard {
  const { keyed } = assignKeys(situation.options)
  const card = {
    facts: situation.subject ?? situation.facts,
    revision: revisionOfSituation(situation),
    rule: '',
    options: keyed.map(({ option: { label }, shortcut }) => ({ label, shortcut })),
  }
  const board = mission.play.board(self, { size: WIDE_BOARD, situation, explored: {}, names: {}, isUnguided: true })
  return {
    node: self.id,
    revision: `${situation.key} ${revisionOfCard(card, board)}`,
    text: describeCard(card, board).join(' '),
    rightKeys: keyed
      .filter(({ option }) => isOptionAllowed(mission, self, situation, option))
      .map(({ shortcut }) => shortcut),
  }
}

/**
 * Returns the texts for which no key is right every time. Further keys may be right only sometimes, because `judge`
 * allows for the time that a student takes to react.
 */
export function findAmbiguousTexts(cards: readonly HeardCard[]): string[] {
  const alwaysRight = new Map<string, string[]>()
  for (const { text, rightKeys } of cards)
    alwaysRight.set(
      text,
      (alwaysRight.get(text) ?? rightKeys).filter(key => rightKeys.includes(key)),
    )
  return [...alwaysRight].flatMap(([text, keys]) => (keys.length === 0 ? text : []))
}

/** Returns the cards, given in time order, whose right keys all became wrong before they were read again. */
export function findUnreadChanges(cards: readonly HeardCard[]): string[] {
  const lastRead = new Map<NodeId, HeardCard>()
  return cards.flatMap(card => {
    const heard = lastRead.get(card.node)
    if (heard?.revision !== card.revision) lastRead.set(card.node, card)
    else if (!heard.rightKeys.some(key => card.rightKeys.includes(key))) return `${heard.text} → ${card.text}`
    return []
  })
}
