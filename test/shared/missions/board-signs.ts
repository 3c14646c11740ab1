// Checks a board's signs of "safe" or "enough" against the verdict of `judge` on the open card. Each mission lists its
// signs in MISSION/board-signs.ts. A sign is read from what is drawn, as a student reads it.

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

/** Returns the settings that a student can reach with a handle without acting. */
function explorationsOf(handle: Handle | undefined): BoardContext['explored'][] {
  if (handle?.kind === 'explore') return [handle.values]
  if (handle?.kind !== 'slide' || handle.sets !== undefined) return []
  return [handle.min, handle.max].map(value => ({ [handle.name]: value }))
}

/** Draws a card's board in both sizes, with and without guidance, and with each handle moved. */
function boardsOf({ play }: Mission, { self, situation }: OpenCard): Board[] {
  const draw = (context: Partial<BoardContext>): Board =>
    play.board(self, { size: WIDE_BOARD, situation, explored: {}, names: {}, ...context })
  const board = draw({})
  const explorations = board.marks.flatMap(({ handle }) => explorationsOf(handle))
  const others = [{ size: COMPACT_BOARD }, { isUnguided: true }, ...explorations.map(explored => ({ explored }))]
  return [board, ...others.map(draw)]
}

/** Returns one example of each way in which a sign contradicts `judge`, and the signs that no card has shown. */
export function checkBoardSigns(mission: Mission, signs: readonly BoardSign[], cards: Iterable<OpenCard>) {
  const contradictions = new Map<string, string>()
  const unseen = new Set(signs.map(({ name }) => name))
  for (const card of cards) {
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
  return { contradictions: Object.fromEntries(contradictions), unseen: [...unseen] }
}
