import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of a vote's result on all screens, and of the instructor's controls for the vote. */
export const english = {
  result: 'What the class thinks',
  first: 'First vote',
  second: 'After the talk',
  right: 'Right answer',
  why: 'Why',
  own: 'your answer',
  percent: (percent: number): string => `${percent}%`,
  sure: (percent: number): string => `${percent}% sure`,
  advice: {
    show: (percent: number): string => `${percent}% are right. Show the answer.`,
    talk: (percent: number): string => `${percent}% are right. Let them talk to a neighbour, then vote again.`,
    explain: (percent: number): string => `${percent}% are right. Explain it again.`,
    unmarked: 'Mark the right answer to get advice.',
  },
  sees: {
    nothing: 'Only you see this.',
    votes: 'The class sees the votes.',
    answer: 'The class sees the votes and the right answer.',
  },
  none: 'None',
  stop: 'End the vote',
  again: 'Talk, then vote again',
  more: 'More choices',
  debrief: 'Show the answer',
  unmarked: 'Mark the right answer first.',
  key: 'Ask',
  voteButton: 'Vote',
  kinds: { label: 'What to ask', one: 'One question', survey: 'Before and after' },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/vote.ts')).texts
