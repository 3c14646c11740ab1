import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the privacy page, and of the controls for a class's retention and deletion. */
export const english = {
  pageTitle: 'What Netsplit stores',
  lead: 'You need no account and no e-mail address. Nothing counts your visits, and no other company is told of them: all that a page loads comes from this server.',
  days: (days: number): string => (days === 1 ? '1 day' : `${days} days`),
  unknownDays: 'some time',
  server: {
    title: 'On this server',
    name: [
      'Your name',
      'As you type it when you join. It need not be your real one. Everybody in your class sees it there.',
    ],
    list: [
      'The class list',
      'If your instructor uploads one: your name, and your student ID, user name or e-mail address. Only instructors see the ID, and whether your personal link has been used. Your class sees the name when you join a game, and whoever types it learns that it is in the class. Both are deleted with the other names.',
    ],
    rounds: [
      'Your rounds',
      'What each node did and when, what you predicted or bet on, and what you answered to questions. A round contains no names, unless your instructor wrote one into a question; the list of the class says who had which node.',
    ],
    work: [
      'Your worksheets and homework',
      'With your name: your drafts, what you hand in and when, the moves of a round that you hand in as homework, your grades, and your instructor’s comments. They are deleted when you are taken off the list, when the names are removed, and with the class.',
    ],
    survey: [
      'The questions before and after a course',
      'Only totals of the whole class, and a receipt that somebody has answered. Only the key in your browser tells that it is yours. Your instructor sees totals of five students or more. Until then your answers are also in the server’s memory, so that they can be subtracted if you are taken off the list.',
    ],
    address: [
      'Your IP address',
      "Held in memory until the server restarts, to limit attempts at guessing codes and to identify and remove floods of invented names. After far too many attempts, the address is written to the server's log.",
    ],
  },
  until: {
    title: 'For how long',
    description: (days: string): string =>
      `A class is deleted ${days} after its last use, with its names, its work, its rounds and all links to them.`,
    withWork: (days: string): string =>
      `Once work was handed in, that is ${days}, so that it lasts a term. Each draft, submission and grade counts as a use.`,
    back: 'For a week whoever opened it can bring it back, and nobody else finds it. Then it is gone for good. A server whose date is in doubt, after long holidays say, waits some days longer.',
    instructor:
      'Whoever opened the class can delete it at once, take out the names alone, or keep it for longer. A class with homework stays until a week after its last day at least.',
    earlyDeletion: 'Do you want to have yours deleted sooner? Ask your instructor.',
    backups:
      'Files that somebody has saved, and backups that the owner of the server makes of its disk, are not deleted with it.',
  },
  who: {
    title: 'Who can see it',
    instructor: 'Your instructors see all names, with what each of you did.',
    work: 'They see what you hand in, but no draft. They can get your personal link, or replace it: whoever opens it sees all your work, drafts included, so treat it as a password. No other student sees your work or your grades.',
    you: 'You see your own rounds, with your own name.',
    links:
      'An instructor can make a link to a round, with or without names. It ends after 90 days at the latest, and until then the class is kept. Whoever has the address of a round can watch it without names.',
    owner: 'Whoever runs this server can read all that is on it.',
  },
  browser: {
    title: 'In your browser',
    description: 'There are no cookies. Your browser itself remembers, for this server alone:',
    storedItems: [
      'your name and your seat in each class, so that you find your way back, and who was signed in before a personal link was opened',
      'language, colours, sound, which course you follow, and what you have practised',
      'what you typed on a worksheet: in a class until the server has it, without a class for good',
      'your homework: the name that you typed, your attempts, and what you wrote',
      'the moments that you bookmarked in a replay, with your notes',
      'if you teach: the keys of your classes and the key for opening one, where your lesson stands, your session plans, and who injects faults',
      'if you open the term overview: its metrics, as numbers without names. They are deleted with the key of the class, and when you remove its names here',
      'until you close the tab: your practice round, your answer during a pause, a round that one page hands to another, and the key or seat that the page was opened with',
    ],
    forget:
      '“Sign out” removes all of it except settings, practice progress and session plans. A link that you opened stays in your browser’s history until you delete it there.',
  },
  classes: {
    title: 'Your classes',
    description: 'This browser holds the keys of these classes.',
    gone: (title: string): string => `The class ${title} is deleted.`,
  },
  retention: {
    title: 'Keep or delete this class',
    more: 'What is kept, and who sees it',
    on: (date: string): string =>
      `Its names, rounds and links are deleted on ${date}. For a week after that you can bring the class back.`,
    unused: (date: string): string =>
      `Its names, rounds and links are deleted on ${date}, unless the class is used again. For a week after that you can bring it back.`,
    wasDeleted: (until: string): string =>
      `It was unused for too long. Until ${until} you can bring it back, with its names and rounds.`,
    wasDeletedTitle: 'This class was deleted',
    bringBack: 'Bring the class back',
    doubt: (clockDate: string, ran: string): string =>
      `Nothing is deleted by date at the moment: this server's clock says ${clockDate}, but it last ran on ${ran}.`,
    never: 'It stays until you delete it.',
    nameless: 'Its names are gone already.',
    retainFor: 'Keep it',
    year: 'A year',
    always: 'Until I delete it',
    names: 'Remove the names',
    all: 'Delete the class',
    ends: 'The class ends now, for everybody.',
    sureNames: {
      title: 'Remove all names for good?',
      description:
        "This deletes the name of every student, the name of the class, all worksheets, homework and grades, the questions you asked, and the co-instructor's link. Students no longer find their own rounds. Replays and reports stay, and call everybody by the letter of their node.",
      yes: 'Yes, remove the names',
      no: 'Leave them',
    },
    sureAll: {
      title: 'Delete the whole class for good?',
      description:
        'This deletes all names, all work with its grades, all rounds with their replays and reports, and every link to them, for you and for your students. This cannot be undone.',
      yes: 'Yes, delete everything',
      no: 'Do not delete',
    },
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/privacy.ts')).texts
