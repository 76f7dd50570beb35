/** Wording that many outputs share: counts, lists, times, spelling suggestions, tables and CSV. */
package bench.base.text;
