import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the coach, and of the buttons that open it. */
export const english = {
  open: 'Practise a few situations',
  openAgain: 'Practise again',
  note: 'One minute. Nothing is scored, and the class does not wait for you.',
  loading: 'Loading the practice.',
  notLoaded: 'The practice did not load. Check your network, then reload the page.',
  skip: 'Skip practice',
  paused: 'Paused',
  progress: (n: number, count: number): string => `Practice ${n} of ${count}`,
  youAre: (node: string): string => `For this practice you are node ${node}.`,
  firstSituation: 'The board shows only what your node knows. You can try every option here.',
  newSituation: 'Here is a new situation.',
  choose: 'Choose below. Time is stopped.',
  risk: 'What could happen',
  undone: 'That move was undone. Try again.',
  right: 'That is right.',
  watch: 'Watch the board.',
  chosen: (option: string): string => `You chose: ${option}`,
  next: 'Next',
  finish: 'Finish practice',
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/coach.ts')).texts
