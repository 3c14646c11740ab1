import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text about who a student is: personal links, and the question about a name that the class already has. */
export const english = {
  close: 'Close',
  namesake: {
    title: (name: string): string => `Are you already in this class as ${name}?`,
    explanation: 'The class already has a student with this name, perhaps from another laptop or from the class list.',
    yes: 'Yes, that is me',
    no: 'No, I am somebody else',
    claimTitle: 'Your instructor will confirm it',
    claim: 'You can start now. Your earlier and new work are merged once your instructor confirms who you are.',
    link: 'If you have a personal link, open it instead. It works at once.',
    proceed: 'Continue',
    unanswered: 'This class already has a student with this name.',
  },
  link: {
    switchTitle: (name: string): string => `Continue as ${name}?`,
    switchNote: (name: string): string =>
      `This browser is signed in as ${name}. The work under that name is kept separately.`,
    continueAs: (name: string): string => `Continue as ${name}`,
    stayAs: (name: string): string => `Stay signed in as ${name}`,
    failedTitle: 'Your personal link could not be opened',
    invalid: 'This link is incomplete or was replaced. Ask your instructor for your current link.',
    retry: 'Try again',
    skip: 'Continue without it',
  },
  home: {
    signedInAs: 'You are signed in as',
    joinGame: 'Join the game',
    switchTo: (name: string): string => `Switch back to ${name}`,
  },
  startAnyway: 'Start anyway',
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/identity.ts')).texts
