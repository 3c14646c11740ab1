// A node's board and its picture of what was true do not address somebody who did not play that node.

import { describe, expect, test } from 'vitest'
import { drawScreen } from '#shared/review/moments/pictures.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, BoardSize } from '#shared/sim/model/view/board.ts'
import { findBoardErrors } from '../board-errors.ts'
import { explainOptions, PLAYER_NAMES, showMoment } from '../play-samples.ts'
import type { PlaySample } from '../play-samples.ts'
import { missionsIn } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'

const anyWordOf = (patterns: string): RegExp =>
  new RegExp(`(?<!\\p{L})(${patterns.trim().split(/\s+/).join('|')})(?!\\p{L})`, 'iu')

/**
 * Pronouns, verb forms and the imperatives of hints. Spanish omits the pronoun, and its present tense looks like a
 * plural noun, so those verbs are listed. In "falsas sospechas", the word is a noun.
 */
const SECOND_PERSON = {
  en: anyWordOf('you yours? yourself press click drag'),
  es: anyWordOf(String.raw`
    t[úu] tus te ti tuy[oa]s? contigo \p{L}+[aei]rte(?<!parte|fuerte) \p{L}+[ai]ste(?<!existe) \p{L}+abas habías tenías
    podías eras eres estás has tienes puedes envías esperas confías llevas lideras confirmas procesas votes
    (?<!falsas\s)sospechas pulsa arrastra`),
}

/** An instructor, who sees every name, also that of the node's own player. */
const ONLOOKER: Viewer = { isOwn: false, names: {} }
const INSTRUCTOR: Viewer = { isOwn: false, names: { ...PLAYER_NAMES, A: 'Aartholomew Jones' } }

interface Picture {
  board: Board
  size: BoardSize
  caption?: string
}

function picturesOf(mission: Mission, sample: PlaySample, viewer: Viewer): Picture[] {
  const screen = { atMs: 0, state: 'ok', self: sample.self, situation: sample.situations[0] ?? null } as const
  return [
    ...[WIDE_BOARD, COMPACT_BOARD].flatMap(size =>
      [false, true].map(isUnguided => ({ size, board: drawScreen(mission, { ...screen, isUnguided }, size, viewer) })),
    ),
    ...explainOptions(mission, sample, viewer).map(({ explanation }) => ({
      ...explanation.truth,
      size: COMPACT_BOARD,
    })),
  ]
}

const textsOf = ({ board, caption = '' }: Picture): string[] => [
  caption,
  board.summary,
  ...board.marks.flatMap(({ shapes }) => shapes.flatMap(shape => (shape.kind === 'text' ? [shape.text] : []))),
]

/** Declares the tests of what a mission shows to somebody who did not play the node. */
export function onlookerContract({ id }: Mission, rounds: RoundSet): void {
  describe.each(['en', 'es'] as const)('in %s', language => {
    const mission = missionsIn[language][id]!
    const moments = () => rounds.screens().flatMap(round => round.moments)
    const addressesReader = (text: string): boolean => SECOND_PERSON[language].test(text)

    test('an onlooker gets pictures that fit, and that never say "you"', () => {
      const errors = moments().flatMap((moment, index) =>
        picturesOf(mission, showMoment(mission, moment), index % 2 === 0 ? INSTRUCTOR : ONLOOKER).flatMap(picture => [
          ...textsOf(picture).filter(addressesReader),
          ...findBoardErrors(picture.board, picture.size),
        ]),
      )
      expect([...new Set(errors)].slice(0, 10)).toEqual([])
    })

    test('the player still gets pictures that say "you"', () => {
      const pictures = picturesOf(mission, showMoment(mission, moments()[0]!), { isOwn: true, names: {} })
      expect(pictures.flatMap(textsOf).filter(addressesReader)).not.toEqual([])
    })
  })
}
