/** How a class turns grades into points. It lasts a whole term, so it is stored with the class. */
export interface GradingScale {
  /** The points for each grade. */
  points: { readonly [level in 'not-yet' | 'minimum' | 'target' | 'excellent']: number }
  /** The minimum decision quality for each grade, in percent. Null if homework rounds are not graded automatically. */
  thresholds: { readonly [level in 'minimum' | 'target' | 'excellent']: number } | null
}
