import { texts } from '../../texts/marks.ts'
import type { Tab } from './tab.ts'

/** The tabs, in the order of the bar. A key stands in the address: `/marks?class=CODE&tab=KEY`. */
export const tabs = {
  homework: { label: texts.tabs.homework, load: async () => (await import('./homework/homework-tab.tsx')).HomeworkTab },
  students: { label: texts.tabs.students, load: async () => (await import('./students/students-tab.tsx')).StudentsTab },
} as const satisfies Record<string, Tab>
