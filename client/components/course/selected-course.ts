import { signal } from '@preact/signals'
import { saveCourse, loadCourse } from '../../link/storage/course.ts'
import { COURSES } from '../../model/course/progress.ts'
import type { Course } from '../../model/course/progress.ts'

/** The preset course that is selected in this browser. Defaults to the full term. */
export const selectedCourse = signal<Course>(COURSES.find(course => course === loadCourse()) ?? 'term')

export function selectCourse(course: Course): void {
  selectedCourse.value = course
  saveCourse(course)
}
