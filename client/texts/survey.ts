import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text around the pre- and post-course survey. The questions are in `shared/lesson/survey`. */
export const english = {
  close: 'Close',
  times: { before: 'Before the course', after: 'After the course' },
  student: {
    title: (count: number): string => `${count} questions`,
    private: 'Anonymous and ungraded: your instructor sees only class totals. Take your time.',
    place: (n: number, count: number): string => `Question ${n} of ${count}`,
    unknown: 'I do not know.',
    back: 'Back',
    next: 'Next',
    choose: 'Choose an answer first.',
    later: 'Later',
    ready: 'You have answered every question. You cannot change your answers after sending them.',
    send: 'Send my answers',
    sending: 'Sending your answers.',
    counted: 'Thank you. Your answers are counted.',
    solution: 'You see the right answers at the end of the course.',
    solved: 'The right answers',
  },
  instructor: {
    description:
      'The same eight questions at the beginning and at the end of the course, without names. Students answer at their own pace, between rounds or at home, for as long as you leave them open.',
    notBegun: 'Not begun.',
    open: (answered: number): string => `Open. Answers so far: ${answered}.`,
    closed: (answered: number): string => `Closed. Answers: ${answered}.`,
    tooFew: (min: number): string => `Totals are shown once it is closed, with ${min} answers or more.`,
    start: 'Open',
    reopen: 'Open again',
    end: 'Close it',
    sure: { before: 'Close it, and see the totals?', after: 'Close it for good, and show students the right answers?' },
    yes: 'Yes, close it',
    no: 'Leave it open',
    discard: 'Discard',
    discardAndRestart: 'Delete all its answers? You can then start again.',
    discardForGood: 'Delete all its answers? It cannot be repeated, because the second survey has begun.',
    confirmDiscard: 'Yes, delete them',
    cancelDiscard: 'Keep them',
    results: 'See the results',
  },
  results: {
    start: 'You open and close them in the instructor view: Ask, then Before and after.',
    before: 'Before',
    after: 'After',
    right: (percent: number): string => `${percent}% right`,
    gain: 'Gain',
    gainDescription:
      'Normalized gain, the share of the possible improvement achieved: (after − before) / (1 − before).',
    bands: 'Hake (1998) calls a gain below 0.3 low, and one from 0.7 high.',
    noGain: 'All answers were right before, so there was nothing to gain.',
    notYet: 'This needs the totals of both surveys.',
    others: (before: number, after: number): string =>
      `${before} students answered before, and ${after} after. Shares are compared. A part of a change may come from who took part.`,
    misconceptions: 'Misconceptions',
    idea: 'Misconception, and the answer that shows it',
    fate: 'What became of it',
    fates: { stayed: 'Stayed', came: 'Came', shrank: 'Shrank', went: 'Went', rare: 'Rare' },
    fateDescription: (oneIn: number): string =>
      `A class holds a misconception when more than 1 in ${oneIn} chooses it. “Shrank”: it is still held, by half the share or less.`,
    card: 'Card that covers it',
    share: (count: number, of: number): string => `${count} of ${of}`,
    percent: (percent: number): string => `${percent}%`,
    hidden: 'not shown',
    questions: 'Right answers',
    question: 'Question, and its right answer',
    unknown: (count: number): string => `“I do not know”: ${count}`,
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/survey.ts')).texts
