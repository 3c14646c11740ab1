import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the student's homework page, and of the homework list on the play page. */
export const english = {
  pageTitle: 'Homework, Netsplit',
  title: 'Homework',
  unopened: {
    title: 'This homework does not open.',
    address:
      'There is no homework at this address. Open the whole link that your instructor gave you. If you did, ask for a new link.',
    mission: 'This server no longer has its mission. Tell your instructor.',
    files: 'Some files of the page did not arrive. Check your network.',
    version:
      'This site and your class have different versions of the game. Try again with a network, in one tab. If that does not help, tell your instructor.',
    again: 'Try again',
  },
  steps: 'Parts of the homework',
  round: 'The round',
  sheet: (n: number) => `Worksheet ${n}`,
  due: 'Hand in by',
  overdue: 'The deadline has passed. You can still hand in: your work is flagged as late.',
  roundIs: (minutes: number, bots: number) => `${minutes} minutes, with ${bots} bots. You can pause.`,
  offline:
    'From here on you need no network, as long as this page stays open. Without one you hand in by a code. Your work is kept in this browser.',
  storageUnavailable: 'This browser cannot store data. Finish and hand in before you close or reload this page.',
  outdated: 'The game was updated. Your earlier attempts cannot be handed in any more: play the round again.',
  name: 'Your name',
  nameNote: 'Only your instructor sees your work. If you have a personal link, open it first.',
  youAre: 'You hand in as',
  notYou: 'Not you? Open your personal link, or use a private window.',
  start: 'Start the round',
  again: 'Play it again',
  triesNote:
    'Try as often as you like: the seed is the same each time. You choose which attempt you hand in. It is graded by its share of right moves: a late answer does not count, and a missing answer counts as wrong.',
  whichTry: 'The attempt that you hand in',
  attempt: (n: number) => `Attempt ${n}`,
  goOn: { sheets: 'Continue to the worksheets', handIn: 'Continue to hand in' },
  handIn: 'Hand in',
  handInAgain: 'Hand in again',
  getCode: 'No network? Get a code',
  playFirst: 'Play the round first.',
  nameFirst: 'Type your name first, beside the round.',
  sending: 'Handing in …',
  notSubmitted: 'Not handed in yet.',
  submitted: (when: string) => `Handed in: ${when}.`,
  submittedResult: (stars: string, moves: string) => `That attempt: ${stars}; ${moves}.`,
  wasLate: 'It was late.',
  changedSince: 'You have changed something since.',
  wouldBeLate: 'A worksheet that you change now is late. Your round stays in time.',
  roundWouldBeLate: 'This other attempt would be late. To stay in time, choose the one that you handed in.',
  chooseVersion: (sheet: number) => `Worksheet ${sheet} has two versions: choose one.`,
  otherAttempt: 'You handed in this worksheet for another attempt. New answers replace it when you hand in.',
  showSubmitted: 'Show what you handed in',
  unseatedWork: (name: string) => `This browser also has homework that was begun as ${name}.`,
  adoptWork: 'That is mine',
  blankSheets: (count: number) => (count === 1 ? 'One worksheet is empty.' : `${count} worksheets are empty.`),
  otherPage: 'Something was handed in from another page, and is shown now. Check it before you hand in again.',
  /** For homework on a static site. */
  byCode: {
    note: 'At the end you get a code, which you send to your instructor. Your work is kept in this browser.',
    nameNote: 'Type it as it is on the class list.',
    status: 'To hand in, send your code to your instructor. After a change, send a new one.',
    get: 'Get the code to hand in',
    send: 'This page sends nothing. Send this code, or the file, to your instructor by mail or chat.',
  },
  code: {
    title: 'Hand in by code',
    notSent: 'It is not handed in yet.',
    send: 'Send this code to your instructor by mail or chat, or send the file. Or come back with a network and press Hand in.',
    label: (length: number) => `Your code: ${length} characters`,
    copy: 'Copy the code',
    save: 'Save as a file',
    longer: 'The code is long because your worksheets are in it too.',
    tooLongForChats: 'A chat may truncate it, so send the file instead.',
    private: 'It holds your name and your work: give it to nobody else.',
    close: 'Close',
  },
  open: {
    title: 'Homework and grades',
    withComment: 'with a comment from your instructor',
    due: (when: string) => `by ${when}`,
    overdue: 'late',
    done: 'handed in',
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/homework.ts')).texts
