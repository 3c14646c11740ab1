import { language } from './language.ts'
import type { Translation } from './language.ts'
import type { SimVersions } from '#shared/recording/format.ts'

/** Text of the tab with the term's results table. */
export const english = {
  title: 'Term overview',
  empty: 'Nothing yet. Finished rounds and submissions will appear here.',
  noStudents: 'This class has no names, so it has no table.',
  columns: { label: 'Columns', all: 'All', work: 'Sheets and homework', rounds: 'Rounds' },
  measures: { label: 'Rounds show', quality: 'Decision quality', stars: 'Cluster’s stars', played: 'Time played' },
  explained: {
    quality:
      'Decision quality: the share of the student’s own moves that were right. A late answer does not count; a missing answer counts as wrong.',
    stars:
      'The whole cluster’s stars: for serving clients, for no violation, and for no wrong move. They are not one student’s result.',
    played: 'How much of the round the student played. For the rest a bot stood in.',
  },
  absentIsNoZero: 'An absence is not a zero: averages exclude it.',
  keys: 'Arrow keys move in the table. Enter sorts a column, or opens a cell.',
  of: (count: number, all: number): string => `${count} of ${all}`,
  noDecisions: 'no decisions',
  notEvaluated: 'not evaluated',
  toGrade: 'to grade',
  changed: 'changed',
  seat: (cluster: string, node: string): string => `${cluster}, node ${node}`,
  lateCount: (count: number): string => `${count} late`,
  watch: 'Watch the replay',
  progress: (done: number, all: number): string => `Replaying the rounds: ${done} of ${all} recordings.`,
  unreadable: (count: number): string =>
    `${count === 1 ? 'One recording' : `${count} recordings`} could not be read. Students who played there are not counted as absent.`,
  otherSimVersion: ({ recorded, current }: SimVersions): string =>
    `Some rounds were recorded with simulation version ${recorded}. This Netsplit has version ${current} and cannot replay them.`,
  print: 'Print',
  csv: 'CSV',
  tables: {
    students: { title: 'Students', note: 'One row a student: points, and decision quality in each round.' },
    rounds: { title: 'Rounds', note: 'One row for each student and round, with moves and the cluster’s stars.' },
    work: { title: 'Sheets and homework', note: 'One row for each student and piece of work, with your comment.' },
  },
  close: 'Close',
  points: {
    title: 'Points',
    text: 'Each grade becomes points, the same for every sheet and homework. Rounds in class give no points.',
    rule: 'What is not handed in, or not graded, has no points. It is not 0.',
    byQuality: 'A homework round gets its level from decision quality',
    from: (level: string): string => `${level} from (%)`,
    early:
      'A late answer does not count. A missing answer counts as wrong, also in a skipped part of a round. Work that is handed in late is flagged, without a penalty.',
    storageNote: 'Your numbers are saved with the class, on the server.',
    notSaved: 'Your numbers are not saved.',
    wrong: (max: number): string => `Type a number from 0 to ${max}, with two decimals at most.`,
    restoreDefaults: 'Restore the defaults',
  },
  gradebook: {
    title: 'Gradebook',
    why: 'Your learning platform knows students by its own ids. Export its list as CSV, and drop that file here.',
    private: 'The file stays in this page. The server gets only the name and key of people you confirm.',
    platforms: { moodle: 'Moodle', canvas: 'Canvas', brightspace: 'Brightspace' },
    exportAt: {
      moodle: 'Grades, Export, Plain text file.',
      canvas: 'Grades, Export, Export Entire Gradebook.',
      brightspace: 'Grades, Enter Grades, Export, with first and last name.',
    },
    importAt: {
      moodle:
        'In Moodle: Grades, Import, CSV file. Identify users by e-mail address. Map each column of points to a grade item, or to a new one.',
      canvas: 'In Canvas: Grades, Import. The first time, choose “A new assignment” for each column.',
      brightspace:
        'In Brightspace: Grades, Enter Grades, Import. The first time, let it create new grade items, and set their maximum points.',
    },
    choose: 'Choose the list',
    another: 'Another list',
    useColumns: 'Use these columns',
    changeList: 'Change the list or its columns',
    listSummary: (platform: string, people: number): string => `A list for ${platform}. People in it: ${people}.`,
    matched: (count: number): string => `Students in the file: ${count}.`,
    leftOut: (names: string): string => `Left out until you confirm them: ${names}.`,
    keyTaken: (key: string, name: string): string =>
      `On the class list, the key ${key} belongs to ${name}. Confirm that student first, or choose another key column.`,
    saveWithout: (count: number): string => (count === 1 ? ', without 1 student' : `, without ${count} students`),
    without: (names: string): string => `In the list, without a match here: ${names}.`,
    withRounds: 'Add a column with one point for each round taken part in',
    nothingGraded: 'Nothing is graded yet.',
    nobodyMatched: 'Nobody is matched yet.',
    save: (platform: string): string => `Save the file for ${platform}`,
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/term.ts')).texts
