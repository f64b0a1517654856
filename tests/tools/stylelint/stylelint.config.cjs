// Keeps stray values out of the style sheets: sizes of type, spaces, corners and colours come from `web/style/scales.css`.

// A length from 2 to 47 px, or below 3 rem, which is the range of the scale of spaces. Longer ones are measures of a layout.
const SPACE = /(?<![\w.])(([2-9]|[1-3]\d|4[0-7])(\.\d+)?px|[0-2](\.\d+)?rem)\b/;
// A size that stands alone. One in `max()` or `clamp()` is the least that a projector or a container may scale a text to.
const FIXED_SIZE = /^(\d{3} )?(?!1em\b)[\d.]+(px|rem|em)\b/;

module.exports = {
  extends: "stylelint-config-recommended",
  rules: {
    "color-no-hex": true,
    "color-named": "never",
    "function-disallowed-list": ["rgb", "rgba", "hsl", "hsla", "light-dark"],
    "declaration-property-value-disallowed-list": {
      "/^font(-size)?$/": [FIXED_SIZE],
      "/^(margin|padding|gap|row-gap|column-gap)/": [SPACE],
      "/radius$/": [/\d(px|rem|em)\b/],
    },
    // Each layout has its own block at the end of a style sheet, and its rules have no more specificity than those before.
    "no-descending-specificity": null,
    "no-duplicate-selectors": null,
  },
  overrides: [
    {
      files: ["**/scales.css"],
      rules: { "color-no-hex": null, "function-disallowed-list": null },
    },
    {
      // The sketch of the first screen follows the geometry of the picture, which is in pixels.
      files: ["**/start.css"],
      rules: { "declaration-property-value-disallowed-list": null },
    },
  ],
};
