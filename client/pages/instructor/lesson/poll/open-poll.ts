import { signal } from '@preact/signals'

/** Text of the question that the poll form opens with, or '' for the first preset. */
export const initialQuestion = signal('')
