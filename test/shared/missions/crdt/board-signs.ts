// The board says in three ways whether a tag has been seen. If every pictured replica has seen it, a merge drops it and
// a client is answered. "Changed later" and an item's icon are no signs: the mission teaches not to decide by them.

import { tagName } from '#shared/missions/crdt/or-set.ts'
import { openQuestion } from '#shared/missions/crdt/protocol.ts'
import { itemsOf, silentPeersOf, stateOf } from '#shared/missions/crdt/state.ts'
import type { CrdtTypes, OwnAdd } from '#shared/missions/crdt/state.ts'
import { requestOnCard } from '#shared/missions/kit/play.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

/** Returns, for each replica on the board, whether it appears to have seen the tag. Undefined if that is hidden. */
type Reading = (board: Board, subject: OwnAdd) => (boolean | undefined)[]

const vectorsOf = ({ marks }: Board, item: string) =>
  marks.filter(({ key }) => key === `${item} vector` || key === 'received vector')

const READINGS: Record<string, Reading> = {
  'the numbers': (board, { item, tag }) =>
    vectorsOf(board, item).map(vector => {
      const texts = textsOf({ ...board, marks: [vector] })
      return Number(texts[texts.indexOf(tag.origin) - 1]) >= tag.count
    }),
  'the drawn tag': (board, { item, tag }) =>
    vectorsOf(board, item).map(vector =>
      board.marks
        .find(({ key }) => key === vector.key.replace('vector', `tag ${tagName(tag)}`))
        ?.shapes.every(shape => shape.kind === 'text' || shape.dash !== 'dashed'),
    ),
  'the summary': ({ summary }, { item, tag }) =>
    summary
      .split('. ')
      .filter(sentence => sentence.includes(item))
      .map(sentence => Number(new RegExp(`seen .*${tag.origin}(\\d+)`).exec(sentence)?.[1]) >= tag.count),
}

function subjectOf({ self, situation }: OpenCard<CrdtTypes>): OwnAdd {
  const operation = requestOnCard(situation)?.operation
  return operation?.kind === 'read-own' ? operation : openQuestion(self)!
}

export const signs = Object.entries(READINGS).flatMap(([name, read]) =>
  (['decide', 'answer'] as const).flatMap((kind): BoardSign<CrdtTypes>[] => [
    {
      name: `${kind}: seen according to ${name}`,
      about: [kind],
      suggests: 'right',
      isShown: (board, answer, card) => answer['verdict'] !== 'keep' && read(board, subjectOf(card)).every(Boolean),
    },
    {
      name: `${kind}: not seen according to ${name}`,
      about: [kind],
      suggests: 'unsafe',
      isShown: (board, answer, card) => answer['verdict'] !== 'keep' && read(board, subjectOf(card)).includes(false),
    },
  ]),
)

export const waitingSigns: WaitingSign<CrdtTypes>[] = [
  {
    name: 'the tags on the list',
    read: board =>
      findInSummary(board, /with tags? (.*?), and have seen/)
        .join()
        .match(/[A-G]\d+/g) ?? [],
    actual: ({ disk }) => itemsOf(disk).flatMap(item => stateOf(disk, item).tags.map(tag => tagName(tag))),
  },
  {
    name: 'the silent peers',
    read: ({ marks }) =>
      marks.flatMap(({ node, shapes }) =>
        node !== undefined && JSON.stringify(shapes).includes('silent') ? node : [],
      ),
    actual: self => silentPeersOf(self).map(({ peer }) => peer),
  },
]
