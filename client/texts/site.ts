import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the static site's start page. */
export const english = {
  lead: 'You run one node of a cluster, while messages get lost, nodes crash and the network splits. Bots run the other nodes.',
  solo: 'Play a mission',
  demo: 'Watch a demo class',
  tools: { lab: 'Timeout lab', cards: 'Concept cards', sheet: 'Worksheets', replay: 'Replay a file' },
  noAccount: 'No account',
  privacy: 'Your stars and answers stay in this browser.',
  offline: {
    ready: 'This site now works offline.',
    abandoned: 'The offline copy could not be updated. Reload to get the latest version.',
  },
  live: {
    heading: 'Teaching?',
    summary: 'In a live class, students play together and you inject the faults. That needs a server.',
    how: 'How to run a live class',
    title: 'A live class needs a server.',
    offers:
      'Only there do students play in one cluster, while you inject faults, lead the debrief and collect grades. Your laptop can be the server.',
    get: 'Get the source code of Netsplit.',
    start: 'With Node.js 20.19 or newer, run “npm start” in its folder.',
    open: 'Open the address that it prints, and press “Open a class”.',
    student: 'Joining a class? Open the address on the projector.',
    back: 'Back to the start page',
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/site.ts')).texts
