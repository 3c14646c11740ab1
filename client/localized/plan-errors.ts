import { formatPlanError as english } from '#shared/describe/plan-errors.ts'
import type { PlanError } from '#shared/chaos/plan-errors.ts'
import { language } from '../texts/language.ts'

/** Describes a fault plan's error in the page's language. */
export const describePlanError: (error: PlanError) => string =
  language === 'en' ? english : (await import('#shared/describe/plan-errors-es.ts')).formatPlanError
