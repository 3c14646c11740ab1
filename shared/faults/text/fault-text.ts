import type { Fault, FaultParams, ParamValidator } from '../../sim/model/fault.ts'

/** The translated text of a fault. */
export interface FaultText {
  title: string
  sentence(params: FaultParams): string
  /** A label for each field. */
  fields: { readonly [name: string]: string }
  /** A name for each option of the fault's choice fields. */
  options?: { readonly [option: string]: string }
  /** Translations of the units that are words, keyed by the English unit. */
  units?: { readonly [unit: string]: string }
  /** The preset titles, in order. A preset with a second title for missions without a leader has a pair. */
  presets: readonly (string | readonly [title: string, leaderlessTitle: string])[]
  compositionHelp: string
  /** The fault's own validation errors. */
  invalid?: { readonly [why: string]: string }
}

type TextFor<Names extends string> = { readonly [N in Names]: string }
type OptionsOf<F extends Fault> = {
  [N in keyof F['fields']]: F['fields'][N] extends { options: readonly (infer O extends string)[] } ? O : never
}[keyof F['fields']]
type PresetTitles<List extends readonly unknown[]> = {
  readonly [P in keyof List]: List[P] extends { leaderlessTitle: string }
    ? readonly [title: string, leaderlessTitle: string]
    : string
}

/**
 * Exactly the text that fault `F` needs: a label for each field, a name for each option and preset, and a sentence for
 * each validation error. It is `never` for a fault that is not declared `as const satisfies Fault`, because the names
 * cannot be inferred.
 */
export type FaultTextOf<F extends Fault> = string extends keyof F['fields']
  ? never
  : Omit<FaultText, 'fields' | 'options' | 'presets' | 'invalid'> & {
      fields: TextFor<keyof F['fields'] & string>
      presets: PresetTitles<F['presets']>
    } & ([OptionsOf<F>] extends [never] ? { options?: never } : { options: TextFor<OptionsOf<F>> }) &
      (F extends { validator: ParamValidator<infer Reason> } ? { invalid: TextFor<Reason> } : { invalid?: never })
