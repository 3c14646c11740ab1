import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the page on which an instructor grades submissions. */
export const english = {
  pageTitle: 'Grades, Netsplit',
  title: 'Grades',
  toClass: 'To the class',
  recount: {
    pending: (count: number): string =>
      `Recounting homework from an earlier version: ${count} left. Grades may change.`,
    failed: (names: string): string =>
      `Homework from an earlier version could not be recounted, and its grade may be too high: ${names}.`,
  },
  noKey: {
    title: 'Which class?',
    description:
      'This browser holds no key of the class in this address. Open the class with your own link, then choose Grades. If the link is lost, the operator of the server can issue a new key with "netsplit classes".',
  },
  tabs: {
    label: 'What is shown',
    sheets: 'Worksheets',
    homework: 'Homework',
    term: 'Term overview',
    students: 'Students',
    survey: 'Before and after',
  },
  sheets: {
    none: {
      title: 'No worksheet is handed in yet',
      description: 'Submissions appear here automatically. Drafts are visible only to their authors.',
    },
    which: 'Worksheet',
    afterRound: (round: number): string => (round === 0 ? 'before the first round' : `after round ${round}`),
    homework: 'homework',
    toGrade: (count: number): string => (count === 0 ? 'all graded' : `${count} to grade`),
    allSaved: 'All grades are saved.',
    saving: (count: number): string => `Grades being saved: ${count}`,
    notSaved: (name: string): string => `The grade of ${name} is not saved.`,
    submittedOf: (count: number, of: number): string => `Handed in: ${count} of ${of}`,
    missing: (count: number): string => `Not handed in: ${count}`,
    submittedAt: (time: string): string => `handed in ${time}`,
    levels: { 'not-yet': 'Not yet', minimum: 'Minimum', target: 'Target', excellent: 'Excellent' },
    ungraded: 'no grade',
    changed: 'changed',
    currentGrade: (level: string): string => `${level}: your grade`,
    belowMinimum: 'Less than the minimum.',
    again: 'This sheet was handed in again just now.',
    readNew: 'Read the new one',
    changedSince: (level: string): string => `Handed in again. You gave the one before it: ${level}.`,
    changedLate: (time: string): string => `First handed in on time, ${time}. Changed after the due date.`,
    tryAgain: 'Try again',
    back: 'Back',
    backKey: 'Left arrow',
    first: 'This is the first one.',
    next: 'Next',
    nextKey: 'Right arrow',
    last: 'This is the last one.',
    model: 'A model sheet',
    side: 'Grade this sheet',
    comment: 'Comment (optional)',
    commentHint: 'Press Enter, then a number: the comment is saved with the grade.',
    justNow: (name: string, level: string): string => `Just now, for ${name}: ${level}.`,
    takeBack: 'Undo the grade',
    allGraded: 'All are graded.',
    unverified: "Unverified: the round data on this sheet comes from the student's browser.",
    workedExample:
      'This sheet answers the same problem as the model sheet, which every student can see. The checklist is hidden.',
    round: {
      accordingToSheet: 'According to the sheet:',
      none: "This sheet is about the example, not about the student's own round.",
      alone: (node: string): string => `Played alone, as node ${node}.`,
      where: (round: number, cluster: string, node: string): string => `Round ${round}, ${cluster}, as node ${node}.`,
      noStars: 'No stars: another version recorded this round, so its moves cannot be judged.',
      replay: 'Watch the replay',
    },
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/grades.ts')).texts
