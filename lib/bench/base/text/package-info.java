/** Wording that many outputs share: counts, lists, times, spelling suggestions and CSV. */
package bench.base.text;
