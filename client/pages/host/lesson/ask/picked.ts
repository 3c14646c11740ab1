import { signal } from '@preact/signals'

/** The question that the form opens with, by its text; '' for the first at hand. */
export const picked = signal('')
