import { signal } from '@preact/signals'

/** Whether the questions before or after lie over the page. A slide waits for that long. */
export const isSurveyOnScreen = signal(false)
