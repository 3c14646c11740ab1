// Checks a board's signs of "safe" or "enough" against the verdict of `judge` on the open card, which may be one on
// which the student waits. Without a card, it checks what the board states against the node's state. Each mission lists
// its signs in MISSION/board-signs.ts. A sign is read from what is drawn, as a student reads it.

import { isDeepStrictEqual } from 'node:util'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { MissionTypes, Self } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, Handle, PartialAction } from '#shared/sim/model/view/board.ts'
import type { BoardContext, Situation } from '#shared/sim/model/view/play.ts'
import { judgeOption } from './card-students.ts'

/** A card, and the state of its node. */
export interface OpenCard<S extends MissionTypes = MissionTypes> {
  self: Self<S>
  situation: Situation<S>
}

/** What a student sees at one moment. `situation` is null while no card is due. */
export type Screen = OpenCard | { self: Self; situation: null }

const VERDICTS = {
  right: mistake => mistake === null,
  wrong: mistake => mistake !== null,
  safe: mistake => mistake?.severity !== 'unsafe',
  unsafe: mistake => mistake?.severity === 'unsafe',
} satisfies Record<string, (mistake: Mistake | null) => boolean>

/** Something on a board from which a student concludes that an answer is allowed, or that it is not. */
export interface BoardSign<S extends MissionTypes = MissionTypes> {
  name: string
  /** The kinds of the actions that the sign is about. `wait` stands for waiting. */
  about: readonly (S['action']['kind'] | 'wait')[]
  suggests: keyof typeof VERDICTS
  /** Reads the English board. The answer and the card only say where to look, such as at which peer. */
  isShown(board: Board, answer: PartialAction<S>, card: OpenCard<S>): boolean
}

/** Something that the board states while no card is due. */
export interface WaitingSign<S extends MissionTypes = MissionTypes> {
  name: string
  /** Reads the English board, or returns undefined if it does not say. `self` only says where to look. */
  read(board: Board, self: Self<S>): unknown
  /** Returns the same from the node's state. `board` only says what it is about, such as which key. */
  actual(self: Self<S>, board: Board): unknown
}

/** Returns the first group of each match in a board's summary. */
export const findInSummary = ({ summary }: Board, pattern: RegExp): string[] =>
  [...summary.matchAll(new RegExp(pattern, 'g'))].map(([, group = '']) => group)

/** Returns the number that a pattern's first group finds in a board's summary, if it matches. */
export const numberInSummary = (board: Board, pattern: RegExp): number | undefined =>
  findInSummary(board, pattern).map(Number)[0]

/** Returns the settings that a student can reach with a handle without acting. */
function explorationsOf(handle: Handle | undefined): BoardContext['explored'][] {
  if (handle?.kind === 'explore') return [handle.values]
  if (handle?.kind !== 'slide' || handle.sets !== undefined) return []
  return [handle.min, handle.max].map(value => ({ [handle.name]: value }))
}

const draw = ({ play }: Mission, { self, situation }: Screen, context: Partial<BoardContext>): Board =>
  play.board(self, { size: WIDE_BOARD, situation, explored: {}, names: {}, ...context })

/** Draws a board in both sizes, and without guidance. */
const variantsOf = (mission: Mission, screen: Screen): Board[] =>
  [{}, { size: COMPACT_BOARD }, { isUnguided: true }].map(context => draw(mission, screen, context))

/** Draws the variants of a card's board, and the first of them with each handle moved. */
function boardsOf(mission: Mission, card: OpenCard): Board[] {
  const variants = variantsOf(mission, card)
  const explorations = variants[0]!.marks.flatMap(({ handle }) => explorationsOf(handle))
  return [...variants, ...explorations.map(explored => draw(mission, card, { explored }))]
}

/** Returns one example of each way in which a sign contradicts `judge` or the state, and the signs never shown. */
export function checkBoardSigns(
  mission: Mission,
  signs: readonly BoardSign[],
  screens: Iterable<Screen>,
  waitingSigns: readonly WaitingSign[] = [],
) {
  const contradictions = new Map<string, string>()
  const unseen = new Set([...signs, ...waitingSigns].map(({ name }) => name))

  function checkWaiting(self: Self): void {
    for (const board of variantsOf(mission, { self, situation: null }))
      for (const sign of waitingSigns) {
        const shown = sign.read(board, self)
        if (shown === undefined) continue
        unseen.delete(sign.name)
        if (!isDeepStrictEqual(shown, sign.actual(self, board)))
          contradictions.set(`"${sign.name}" is not ${JSON.stringify(shown)}`, board.summary)
      }
  }

  function checkCard(card: OpenCard): void {
    const boards = boardsOf(mission, card)
    const answers = card.situation.options.flatMap(option => judgeOption({ mission, ...card }, option))
    for (const { answer, mistake } of answers)
      for (const sign of signs.filter(({ about }) => about.includes(answer.kind))) {
        const board = boards.find(one => sign.isShown(one, answer, card))
        if (board === undefined) continue
        unseen.delete(sign.name)
        if (!VERDICTS[sign.suggests](mistake))
          contradictions.set(`"${sign.name}", but ${answer.kind} is ${mistake?.code ?? 'right'}`, board.summary)
      }
  }

  for (const screen of screens) {
    if (screen.situation === null) checkWaiting(screen.self)
    else checkCard(screen)
  }
  return { contradictions: Object.fromEntries(contradictions), unseen: [...unseen] }
}
