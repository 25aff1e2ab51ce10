<script lang="ts">
  /** A name or key that loses its start if it does not fit, because names usually differ at the end. Marks use `fitMiddle` instead. */
  const { name }: { readonly name: string } = $props();
</script>

<span class="truncate" dir="rtl"><bdi dir="ltr">{name}</bdi></span>

<style>
  span {
    display: block;
    max-width: max-content;
  }
</style>
