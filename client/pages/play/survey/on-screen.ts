import { signal } from '@preact/signals'

/** Whether the pre- or post-course survey covers the page. Slides stay hidden meanwhile. */
export const isSurveyOnScreen = signal(false)
