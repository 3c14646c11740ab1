import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text around the concept cards: instructor notes, the cards page, the reading list and the glossary. */
export const english = {
  pageTitle: 'Netsplit: concept cards',
  title: 'Concept cards',
  lead: 'One idea, one picture, one question. Choose a card, then go on with Space.',
  views: { all: 'Cards', reading: 'To read', terms: 'Glossary' },
  viewsLabel: 'Parts of this page',
  parts: { basics: 'What it is', further: 'Going further' },
  minutes: (minutes: number) => `${minutes} min`,
  notes: {
    title: 'Notes for the instructor',
    talkingPoint: 'Say',
    question: 'Ask, then count to ten',
    answer: 'Answer',
    commonRemarks: 'If you hear',
    quoted: (remark: string) => `“${remark}”`,
    sources: 'Sources',
  },
  themes: { light: 'Light', dark: 'Dark' },
  one: {
    place: (number: number, all: number) => `Card ${number} of ${all}`,
    notes: 'Notes',
    showAnswer: 'Show the answer',
    hideAnswer: 'Hide the answer',
    fill: 'Full screen',
    before: 'Back',
    next: 'Next card',
    last: 'All cards',
    isLast: 'This is the last card.',
    space: 'Space',
    keys: 'Arrows: back and on. A: answer. N: notes. F: full screen.',
  },
  print: {
    slides: 'Print, or save as PDF',
    withNotes: 'The same with notes',
    how: 'One card a page. For a file of slides, choose “Save as PDF” as the printer.',
  },
  unknown: (query: string) => `There is no card “${query}”. Here are all of them.`,
  reading: {
    lead: 'Minutes are for a reader whose second language is English. After each text you can answer its question.',
    ofPart: (part: string) => `To read: ${part}`,
  },
  terms: {
    search: 'Look up a term',
    resultCount: (count: number) => (count === 1 ? '1 term' : `${count} terms`),
    none: (query: string) => `No term has “${query}” in it. Try a shorter word.`,
    inMissions: (names: string) => `In ${names}.`,
    loading: 'Loading the terms of the missions.',
    failed: 'The terms of the missions did not load. Check your network, and load the page again.',
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/cards.ts')).texts
