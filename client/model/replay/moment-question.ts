// Words a moment of a replay as a question to the class. The question must stand alone, because the students' laptops
// show no picture, and a colleague's copy of the lesson has none. It knows nodes only by their letters.

import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { markOptions } from '#shared/review/moments/marked-options.ts'
import type { MarkedOption } from '#shared/review/moments/marked-options.ts'
import type { NodeScreen } from '#shared/review/moments/moments.ts'
import { drawScreen } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { OPTION_LENGTH_MAX, OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { texts } from '#text/ask-moment'
import type { ShownMoment } from './moment.ts'
import type { ReplayRound } from './replay.ts'

const PARAGRAPH_BREAK = '\n\n'
/** Leaves 140 characters for a typed question. */
const TYPED_BOARD_LENGTH_MAX = QUESTION_LENGTH_MAX - PARAGRAPH_BREAK.length - 140

const withoutEmphasis = (text: string): string => text.replaceAll('**', '')

const sentencesOf = (text: string): string[] => text.split(/(?<=[.?!]) /)

/** Returns the screen that the class sees during the vote. Null if the node had none, so that it sees the cluster. */
export const screenToAskAbout = ({ screen }: ShownMoment): NodeScreen | null => (screen?.state === 'ok' ? screen : null)

function nameOption({ label, note }: MarkedOption): string {
  const withNote = note === undefined ? label : texts.withDetail({ label, detail: note })
  return withNote.length <= OPTION_LENGTH_MAX ? withNote : label
}

function rightAnswerOf(options: readonly MarkedOption[], rule: string): Pick<QuestionCue, 'right'> {
  const right = options.find(option => option.right !== null)
  if (!right?.right) return {}
  const { detail } = right.right
  const others = options.filter(option => option !== right && option.isAllowed).map(({ label }) => label)
  const sentences = [
    withoutEmphasis(rule),
    ...(detail === '' ? [] : [texts.rightDetail({ detail })]),
    ...(others.length === 0 ? [] : [texts.alsoAllowed({ options: others })]),
  ]
  return { right: { option: options.indexOf(right), why: sentences.join(' ') } }
}

/** Returns as many whole sentences of a text as fit in `room` characters. */
const fitSentences = (text: string, room: number): string =>
  (text.length <= room ? text : text.slice(0, text.lastIndexOf('. ', room - 1) + 1)).trim()

/**
 * Returns the paragraphs of a card's question. Many cards leave the deciding facts to the board, so the second is the
 * board's summary: those of its sentences that are new, and as many as fit. Without a card, the first is empty.
 */
export function paragraphsOf(mission: Mission, screen: NodeScreen): { card: string; board: string } {
  const { summary } = drawScreen(mission, screen, COMPACT_BOARD, { isOwn: true, names: {} })
  const without = (known: string): string =>
    [...new Set(sentencesOf(summary))].filter(text => !sentencesOf(known).includes(text)).join(' ')
  const node = screen.self.id
  if (screen.situation === null)
    return { card: '', board: fitSentences(texts.asNode({ node, summary: without('') }), TYPED_BOARD_LENGTH_MAX) }
  const facts = withoutEmphasis(screen.situation.facts)
  const card = texts.question({ mission: topicHeading(mission.id).name, node, facts, isAsking: facts.endsWith('?') })
  return { card, board: fitSentences(without(card), QUESTION_LENGTH_MAX - card.length - PARAGRAPH_BREAK.length) }
}

/** Adds the board's summary to a question that was typed for want of a card, if it has room for that. */
export function withBoardSummary(mission: Mission, moment: ShownMoment, question: QuestionCue): QuestionCue {
  const screen = screenToAskAbout(moment)
  if (screen?.situation !== null) return question
  const text = [question.text.trim(), paragraphsOf(mission, screen).board].join(PARAGRAPH_BREAK)
  return text.length <= QUESTION_LENGTH_MAX ? { ...question, text } : question
}

/**
 * Returns the question that a moment's card asks. The instructor must type what it leaves empty: everything without a
 * card, and the options if the card has only one, or more than a vote can have.
 */
export function questionOfMoment({ mission, replayed }: ReplayRound, moment: ShownMoment): QuestionCue {
  const blank: QuestionCue = { kind: 'question', text: '', options: ['', ''] }
  const screen = screenToAskAbout(moment)
  if (!screen?.situation) return blank
  const { self, situation, atMs } = screen
  const { card, board } = paragraphsOf(mission, screen)
  const text = [card, board].join(PARAGRAPH_BREAK).trim()
  const { level } = replayed.recording.header.settings
  // A card that was still open is marked like one that was never answered.
  const openCard = { self, situation, atMs, level, action: waitActionFor(situation) }
  const options = moment.options ?? markOptions(mission, { kind: 'late', mistake: null }, openCard)
  if (options.length < 2 || options.length > OPTIONS_MAX) return { ...blank, text }
  return { kind: 'question', text, options: options.map(nameOption), ...rightAnswerOf(options, situation.rule) }
}
