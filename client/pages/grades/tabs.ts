import { texts } from '../../texts/grades.ts'
import type { GradesTab } from './tab.ts'

/** The tabs in display order. The keys appear in the URL: `/grades?class=CODE&tab=KEY`. */
export const tabs = {
  sheets: { label: texts.tabs.sheets, load: async () => (await import('./sheets/sheets-tab.tsx')).SheetsTab },
  homework: { label: texts.tabs.homework, load: async () => (await import('./homework/homework-tab.tsx')).HomeworkTab },
  term: { label: texts.tabs.term, load: async () => (await import('./term/term-tab.tsx')).TermTab },
  students: { label: texts.tabs.students, load: async () => (await import('./students/students-tab.tsx')).StudentsTab },
  survey: { label: texts.tabs.survey, load: async () => (await import('./survey/survey-tab.tsx')).SurveyTab },
} as const satisfies Record<string, GradesTab>
