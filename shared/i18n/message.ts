// Types and helpers for looking up a catalogue's messages by a code. See docs/contributors/text.md.

/** A message of a catalogue: a string or, if it has arguments, a function of them. */
export type TextMessage<Values> = string | ((values: Values) => string)

/** Formats a message, whether it has arguments or not. */
export const formatText = <Values>(message: TextMessage<Values>, values: Values): string =>
  typeof message === 'string' ? message : message(values)

/** A message for each member of the union `Value`, by its field `Tag`. Each may read that member and `Extra`. */
export type TextTable<Value extends { readonly [K in Tag]: string }, Tag extends string, Extra = unknown> = {
  readonly [Member in Value as Member[Tag]]: TextMessage<Member & Extra>
}

/** A key of a table of messages as `code`, together with the arguments of its message. */
export type Coded<Table> = {
  [Code in keyof Table]: { code: Code } & (Table[Code] extends (values: infer Values) => string ? Values : unknown)
}[keyof Table]

/** Each message of a table receives only the member that selects it, which the compiler cannot follow. */
const formatMember = (table: object, key: string, value: object): string =>
  formatText((table as Record<string, TextMessage<object>>)[key] ?? key, value)

/** Formats the message for `value.code`, with the other fields as its arguments. Returns an unknown code as it is. */
export const formatByCode = <Value extends { readonly code: string }>(
  table: NoInfer<TextTable<Value, 'code'>>,
  value: Value,
): string => formatMember(table, value.code, value)

/** Formats the message for `value.kind`, with the other fields as its arguments. Returns an unknown kind as it is. */
export const formatByKind = <Value extends { readonly kind: string }>(
  table: NoInfer<TextTable<Value, 'kind'>>,
  value: Value,
): string => formatMember(table, value.kind, value)

/** Returns a table's message for `key`, or else its message `other`. */
export const messageOrOther = <Table extends { other: unknown }>(table: Table, key: string): Table[keyof Table] =>
  Object.hasOwn(table, key) ? table[key as keyof Table] : table['other' as keyof Table]
